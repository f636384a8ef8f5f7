//! A cursor in a decoded object, for rules that report where they fail.
//!
//! A cursor knows its parents, so a rule can look around, and the path and the type are only worked out for a message.
//! As in a Go struct, a missing field reads as its zero value. `null` counts as missing.
//!
//! A *pattern* selects fields: `a.b` is the member `b` of `a`, `a|b` is both members, `a[]` is each item of a list, and
//! `a{}` is each entry of a map. An empty name is the field itself. Only the last field of a pattern may be missing:
//! `exec.command` selects nothing in a probe without `exec`.

mod go_syntax;
mod rejected;

use crate::errors::BadValue;
use crate::quantity::Quantity;
use crate::release::{Fact, Release};
use crate::schema::{Struct, Type};
use crate::value::{Data, Position, Value};
use std::fmt;
use std::rc::Rc;

/// The pattern for all containers of a Pod spec.
pub(crate) const CONTAINERS: &str = "initContainers|containers|ephemeralContainers[]";

static MISSING: Value = Value { data: Data::Null, at: Position::NONE, key_at: Position::NONE };

#[derive(Clone)]
pub(crate) struct Field<'a>(Rc<Place<'a>>);

#[derive(Clone)]
struct Place<'a> {
    value: &'a Value,
    parent: Option<Field<'a>>,
    step: Step<'a>,
    release: Release,
    /// The field whose path messages show instead.
    alias: Option<Field<'a>>,
    /// Makes the value that messages show instead.
    shown: Option<fn(&Field) -> BadValue>,
}

/// The way from the parent to a field.
#[derive(Clone, Copy)]
enum Step<'a> {
    Root(Option<&'static Struct>),
    Member(&'a str),
    Item(usize),
    Entry(&'a str),
}

impl<'a> Field<'a> {
    pub(crate) fn root(release: Release, object: &'a Value, structure: Option<&'static Struct>) -> Field<'a> {
        Field(Rc::new(Place { value: object, parent: None, step: Step::Root(structure), release, alias: None, shown: None }))
    }

    fn child(&self, step: Step<'a>, value: Option<&'a Value>) -> Field<'a> {
        let (value, release) = (value.unwrap_or(&MISSING), self.release());
        Field(Rc::new(Place { value, parent: Some(self.clone()), step, release, alias: None, shown: None }))
    }

    pub(crate) fn release(&self) -> Release {
        self.0.release
    }

    /// Follows member names that are joined by dots.
    pub(crate) fn get(&self, path: &'a str) -> Field<'a> {
        let (name, rest) = cut(path, b'.');
        let member = self.child(Step::Member(name), self.value().get(name));
        if let Some(rest) = rest { member.get(rest) } else { member }
    }

    pub(crate) fn item(&self, index: usize) -> Field<'a> {
        self.child(Step::Item(index), self.value().items().get(index))
    }

    pub(crate) fn entry(&self, key: &'a str) -> Field<'a> {
        self.child(Step::Entry(key), self.value().get(key))
    }

    /// Returns the fields that match a pattern, including missing ones.
    pub(crate) fn select(&self, pattern: &'a str) -> Vec<Field<'a>> {
        let mut fields = Vec::new();
        self.visit(pattern, |_| true, &mut |field| fields.push(field.clone()));
        fields
    }

    /// Visits the fields that match a pattern and whose values are `wanted`.
    pub(crate) fn visit(&self, pattern: &'a str, wanted: fn(&Value) -> bool, visitor: &mut dyn FnMut(&Field<'a>)) {
        let (head, rest) = cut(pattern, b'.');
        let (names, brackets) = match head.as_bytes() {
            [.., b']' | b'}'] => head.split_at(head.len() - 2),
            _ => (head, ""),
        };
        let mut arrive = |field: &Field<'a>| match rest {
            Some(rest) => field.visit(rest, wanted, visitor),
            None if wanted(field.value()) => visitor(field),
            None => {}
        };
        let mut remaining = Some(names);
        while let Some(names) = remaining {
            let name;
            (name, remaining) = cut(names, b'|');
            let value = if name.is_empty() { self.value() } else { self.value().get(name).unwrap_or(&MISSING) };
            if value.is_null() && (rest.is_some() || !brackets.is_empty() || !wanted(value)) {
                continue;
            }
            let field = if name.is_empty() { self.clone() } else { self.child(Step::Member(name), Some(value)) };
            match brackets.as_bytes() {
                b"[]" => (0..field.len()).for_each(|index| arrive(&field.item(index))),
                b"{}" => field.pairs().for_each(|(key, _)| arrive(&field.entry(key))),
                _ => arrive(&field),
            }
        }
    }

    /// The root is its own parent.
    pub(crate) fn parent(&self) -> &Field<'a> {
        self.0.parent.as_ref().unwrap_or(self)
    }

    pub(crate) fn sibling(&self, path: &'a str) -> Field<'a> {
        self.parent().get(path)
    }

    /// Returns the nearest field, from this one upwards, that matches a pattern without dots. Falls back to the root.
    pub(crate) fn up(&self, pattern: &str) -> &Field<'a> {
        let (names, named) = pattern.strip_suffix("[]").map_or((pattern, self), |names| (names, self.parent()));
        let matches = matches!(named.0.step, Step::Member(name) if names.split('|').any(|wanted| wanted == name));
        if matches || self.is_root() { self } else { self.parent().up(pattern) }
    }

    /// Returns the enclosing Pod or Pod template.
    pub(crate) fn pod(&self) -> &Field<'a> {
        self.up("template")
    }

    pub(crate) fn is_root(&self) -> bool {
        self.0.parent.is_none()
    }

    /// Returns the name of a member or the key of an entry.
    pub(crate) fn key(&self) -> &'a str {
        if let Step::Member(key) | Step::Entry(key) = self.0.step { key } else { "" }
    }

    /// Returns the position of an item in its list.
    pub(crate) fn index(&self) -> usize {
        if let Step::Item(index) = self.0.step { index } else { 0 }
    }

    /// Returns the same member of another version of the object.
    pub(crate) fn within<'b>(&self, other: &'b Value) -> &'b Value {
        if self.is_root() { other } else { self.parent().within(other).get(self.key()).unwrap_or(&MISSING) }
    }

    /// Returns the type according to the schema.
    pub(crate) fn kind(&self) -> Option<&'static Type> {
        let member = |structure: Option<&'static Struct>| Some(&structure?.member(self.key())?.field.kind);
        match (self.0.step, self.parent().0.step) {
            (Step::Root(_), _) => None,
            (_, Step::Root(structure)) => member(structure),
            _ => match self.parent().kind()?.pointed_at() {
                Type::Slice(item) | Type::Map(_, item) => Some(item),
                other => member(other.element_struct()),
            },
        }
    }

    /// Returns the value as an error shows it.
    pub(crate) fn rejected(&self) -> BadValue {
        match (self.0.shown, self.kind().map(Type::pointed_at)) {
            (Some(shown), _) => shown(self),
            // Most rules pass only the number or the text of these.
            (None, kind @ Some(Type::IntOrString | Type::Quantity)) => rejected::value(kind, self.value()),
            (None, _) => self.rejected_whole(),
        }
    }

    /// Returns the value as an error shows it if the rule passes it with its Go type, such as `IntOrString`.
    pub(crate) fn rejected_whole(&self) -> BadValue {
        let json = rejected::value(self.kind(), self.value());
        match self.kind().filter(|_| !self.release().has(Fact::ValuesAsJson)) {
            Some(kind) => BadValue { text: go_syntax::of(self.release(), kind, self.value()), ..json },
            None => json,
        }
    }

    pub(crate) fn reported_at(&self, alias: &Field<'a>) -> Field<'a> {
        Field(Rc::new(Place { alias: Some(alias.clone()), ..Place::clone(&self.0) }))
    }

    pub(crate) fn showing(&self, shown: fn(&Field) -> BadValue) -> Field<'a> {
        Field(Rc::new(Place { shown: Some(shown), ..Place::clone(&self.0) }))
    }

    /// Returns a field of the same place and type with another value.
    pub(crate) fn holding(&self, value: &'a Value) -> Field<'a> {
        Field(Rc::new(Place { value, ..Place::clone(&self.0) }))
    }

    pub(crate) fn value(&self) -> &'a Value {
        self.0.value
    }

    pub(crate) fn is_set(&self) -> bool {
        !self.value().is_null()
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.value().get(name).is_some_and(|member| !member.is_null())
    }

    /// Returns how many of the members `a|b|c` are set.
    pub(crate) fn count(&self, names: &str) -> usize {
        names.split('|').filter(|name| self.has(name)).count()
    }

    pub(crate) fn text(&self) -> &'a str {
        text(self.value())
    }

    pub(crate) fn int(&self) -> i64 {
        self.value().as_i64().unwrap_or_default()
    }

    pub(crate) fn is_true(&self) -> bool {
        self.value().as_bool() == Some(true)
    }

    pub(crate) fn is_false(&self) -> bool {
        self.value().as_bool() == Some(false)
    }

    pub(crate) fn quantity(&self) -> Option<Quantity> {
        quantity(self.value())
    }

    /// Returns the number of items in a list.
    pub(crate) fn len(&self) -> usize {
        self.value().items().len()
    }

    pub(crate) fn texts(&self) -> Vec<&'a str> {
        self.value().items().iter().map(text).collect()
    }

    /// Returns one string member of each item in a list.
    pub(crate) fn column(&self, name: &str) -> Vec<&'a str> {
        self.value().items().iter().map(|item| item.get(name).map_or("", text)).collect()
    }

    /// Returns whether an item of a list has this text in a member.
    pub(crate) fn lists(&self, name: &str, wanted: &str) -> bool {
        self.value().items().iter().any(|item| item.get(name).map_or("", text) == wanted)
    }

    /// Returns the entries of a map of strings, sorted by key. The API server's order is random.
    pub(crate) fn pairs(&self) -> impl Iterator<Item = (&'a str, &'a str)> + use<'a> {
        self.value().as_map().into_iter().flatten().map(|(key, value)| (key.as_str(), text(value)))
    }
}

/// Writes the path, such as `spec.containers[0].name`.
impl fmt::Display for Field<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parent = self.parent();
        match (&self.0.alias, self.0.step) {
            (Some(alias), _) => alias.fmt(f),
            (_, Step::Root(_)) => Ok(()),
            (_, Step::Member(name)) if parent.is_root() => f.write_str(name),
            (_, Step::Member(name)) => write!(f, "{parent}.{name}"),
            (_, Step::Item(index)) => write!(f, "{parent}[{index}]"),
            (_, Step::Entry(key)) => write!(f, "{parent}[{key}]"),
        }
    }
}

/// Splits a text at the first separator. For the short names in patterns, this is much faster than `str::split_once`.
fn cut(text: &str, separator: u8) -> (&str, Option<&str>) {
    let (mut at, bytes) = (0, text.as_bytes());
    while at < bytes.len() && bytes[at] != separator {
        at += 1;
    }
    if at == bytes.len() { (text, None) } else { (&text[..at], Some(&text[at + 1..])) }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Parses a quantity that decoding has already checked.
pub(crate) fn quantity(value: &Value) -> Option<Quantity> {
    match &value.data {
        Data::String(text) => Quantity::parse(text.trim()).ok(),
        Data::Int(_) | Data::Float(_) => Quantity::parse(&value.to_json()).ok(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{schema, yaml::parse_documents};

    fn pod() -> Value {
        let text = "spec: {nodeSelector: {a.b: c}, initContainers: [{name: a}], containers: [{name: a<, ports: [{protocol: a<}, {}]}]}";
        parse_documents(text).remove(0).expect("valid YAML").value
    }

    #[test]
    fn only_the_last_field_of_a_pattern_may_be_missing() {
        let pod = pod();
        for (pattern, expected) in [
            ("", "spec"),
            ("hostname|subdomain", "spec.hostname spec.subdomain"),
            ("os.name", ""),
            ("volumes[]", ""),
            ("nodeSelector{}", "spec.nodeSelector[a.b]"),
            (CONTAINERS, "spec.initContainers[0] spec.containers[0]"),
            ("containers[].ports[].name", "spec.containers[0].ports[0].name spec.containers[0].ports[1].name"),
        ] {
            let paths: Vec<String> =
                Field::root(Release::default(), &pod, None).get("spec").select(pattern).iter().map(Field::to_string).collect();
            assert_eq!(paths.join(" "), expected, "{pattern}");
        }
    }

    #[test]
    fn a_rejected_value_is_formatted_according_to_its_type() {
        let pod = pod();
        for (case, pattern, expected) in [
            ("a plain string", "spec.containers[].name", r#""a<""#),
            ("a named string", "spec.containers[].ports[].protocol", r#""a\u003c""#),
            ("a missing number", "spec.containers[].ports[].hostPort", "0"),
            ("a missing pointer", "spec.priority", "null"),
            ("a struct", "spec.containers[].ports[]", r#"{"Name":"","HostPort":0,"ContainerPort":0,"Protocol":"a\u003c","HostIP":""}"#),
        ] {
            assert_eq!(
                Field::root(Release::default(), &pod, schema::root("v1", "Pod")).select(pattern)[0].rejected().text,
                expected,
                "{case}"
            );
        }
    }
}
