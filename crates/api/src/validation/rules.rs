//! The vocabulary of the validation tables, and the walker that applies them.
//!
//! Rules are applied in the order in which they are written, which is the order of the API server's errors. The first
//! string of a selecting rule is a pattern, as described in `crate::field`.

use crate::errors::{BadValue, FieldError};
use crate::field::Field;
use crate::release::{Fact, Release};
use crate::schema::Struct;
use crate::value::{Data, Value};
use Rule::*;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of errors to report for an object. The API server has no limit.
const MAX_ERRORS: usize = 10_000;

pub(super) type Rules = &'static [Rule];

pub(super) enum Rule {
    /// Selects fields, even if they are missing.
    At(&'static str, Rules),
    /// Selects fields that are present. For pointers in Go, where zero is a value.
    Set(&'static str, Rules),
    Unset(&'static str, Rules),
    /// Selects fields other than a missing one, `""`, `0`, `false`, `[]` and `{}`.
    Filled(&'static str, Rules),
    Empty(&'static str, Rules),
    /// Like `Filled`, but an empty field is an error.
    Required(&'static str, Rules),
    /// Selects the entry of a map with this key. A key that ends with a slash is a prefix.
    Entry(&'static str, Rules),
    /// Selects the first of several members that exclude each other.
    OneMemberOf(&'static Union),

    All(Rules),
    /// Stops after the first rule that finds an error.
    First(Rules),
    If(fn(&Field) -> bool, Rules),
    /// Applies the first rules in releases with the fact, and the second ones in all others.
    ByRelease(Fact, Rules, Rules),
    /// Applies the first case that lists the text of a member, as in `In|NotIn`. The case `_` matches any text.
    Match(&'static str, &'static [(&'static str, Rules)]),
    /// Applies if a field of the same name has had the same text within the given enclosing field.
    Repeated(&'static str, Rules),
    /// Gives errors another path: an enclosing field, and optionally members of it. The server's paths are not always exact.
    ReportedAt(&'static str, Rules),
    /// Gives errors another value.
    Showing(fn(&Field) -> BadValue, Rules),

    /// Reports each message that a function returns for the text.
    Format(fn(&str) -> Vec<String>),
    OneOf(&'static [&'static str]),
    Between(i32, i32),
    MaxBytes(usize),
    MaxItems(usize),
    /// A rule that the others cannot express.
    Check(fn(&Field, &mut Report)),

    // The remaining rules always report an error.
    Invalid(&'static str),
    /// Like `Invalid`, with a fixed text in place of the value.
    InvalidAs(&'static str, &'static str),
    Missing(&'static str),
    Forbidden(&'static str),
    Unsupported(&'static [&'static str]),
    Duplicate,
    NotFound,
}

/// Members of which exactly one must be set.
pub(super) struct Union {
    pub(super) members: &'static [(&'static str, Rules)],
    /// The error's detail if none is set.
    pub(super) none: &'static str,
    /// The rules for each member after the first.
    pub(super) surplus: Rules,
}

/// The state of one validation.
#[derive(Default)]
pub(super) struct Report<'a> {
    /// The stored object, if this is an update.
    pub(super) old: Option<&'a Value>,
    /// The names of the volumes without errors, and whether each is backed by a claim.
    pub(super) volumes: BTreeMap<String, bool>,
    /// The number of errors, including those beyond the limit.
    count: usize,
    errors: Vec<FieldError>,
    /// The texts met so far, for `repeats`: the address of the scope's value, and `name:text`.
    seen: BTreeSet<(usize, String)>,
}

/// Applies rules to an object of the given type. If there are too many errors, the last one says how many are omitted.
pub(super) fn validate(
    release: Release,
    object: &Value,
    old: Option<&Value>,
    structure: Option<&'static Struct>,
    rules: &[Rule],
) -> Vec<FieldError> {
    let mut report = Report { old, ..Report::default() };
    report.check(&Field::root(release, object, structure), rules);
    if report.count > MAX_ERRORS {
        report.errors.push(FieldError::forbidden("object", format!("{} more errors are left out", report.count - MAX_ERRORS)));
    }
    report.errors.into_iter().map(|error| error.in_words_of(release)).collect()
}

impl Report<'_> {
    pub(super) fn check(&mut self, field: &Field, rules: &[Rule]) {
        rules.iter().for_each(|rule| self.apply(field, rule));
    }

    fn apply(&mut self, field: &Field, rule: &Rule) {
        match *rule {
            At(pattern, rules) => self.select(field, pattern, |_| true, rules),
            Set(pattern, rules) => self.select(field, pattern, |value| !value.is_null(), rules),
            Unset(pattern, rules) => self.select(field, pattern, Value::is_null, rules),
            Filled(pattern, rules) => self.select(field, pattern, |value| !is_zero(value), rules),
            Empty(pattern, rules) => self.select(field, pattern, is_zero, rules),
            Required(pattern, rules) => {
                field.visit(pattern, |_| true, &mut |field| self.check(field, if is_zero(field.value()) { &[Missing("")] } else { rules }));
            }
            Entry(wanted, rules) => {
                let matches = |key: &str| if wanted.ends_with('/') { key.starts_with(wanted) } else { key == wanted };
                field.pairs().filter(|(key, _)| matches(key)).for_each(|(key, _)| self.check(&field.entry(key), rules));
            }
            OneMemberOf(union) => {
                let mut members = union.members.iter().filter(|(name, _)| field.has(name));
                let Some((name, rules)) = members.next() else { return self.apply(field, &Missing(union.none)) };
                self.check(&field.get(name), rules);
                members.for_each(|(name, _)| self.check(&field.get(name), union.surplus));
            }
            All(rules) => self.check(field, rules),
            First(rules) => _ = rules.iter().all(|rule| self.passes(field, rule)),
            If(condition, rules) if condition(field) => self.check(field, rules),
            ByRelease(fact, with, without) => self.check(field, if field.release().has(fact) { with } else { without }),
            Match(member, cases) => {
                let text = field.get(member).text();
                let case = cases.iter().find(|(texts, _)| *texts == "_" || texts.split('|').any(|listed| listed == text));
                self.check(field, case.map_or(&[], |(_, rules)| rules));
            }
            Repeated(scope, rules) if self.repeats(field, scope, field.text()) => self.check(field, rules),
            ReportedAt(path, rules) => {
                let alias = path.split_once('.').map_or_else(|| field.up(path).clone(), |(outer, members)| field.up(outer).get(members));
                self.check(&field.reported_at(&alias), rules);
            }
            Showing(shown, rules) => self.check(&field.showing(shown), rules),
            Format(problems) => self.invalid_each(field, problems(field.text())),
            OneOf(valid) if !valid.contains(&field.text()) => self.apply(field, &Unsupported(valid)),
            Between(low, high) if !(low.into()..=high.into()).contains(&field.int()) => {
                self.invalid(field, &format!("must be between {low} and {high}, inclusive"));
            }
            MaxBytes(max) if field.text().len() > max => self.push(FieldError::too_long(field, max)),
            MaxItems(max) if field.len() > max => self.push(FieldError::too_many(field, field.len(), max)),
            If(..) | Repeated(..) | OneOf(_) | Between(..) | MaxBytes(_) | MaxItems(_) => {}
            Check(check) => check(field, self),
            Invalid(detail) => self.invalid(field, detail),
            InvalidAs(text, detail) => self.invalid_text(field, text, detail),
            Missing(detail) => self.push(FieldError::required(field, detail)),
            Forbidden(detail) => self.forbidden(field, detail),
            Unsupported(valid) => self.push(FieldError::not_supported(field, field.rejected(), valid)),
            Duplicate => self.push(FieldError::duplicate(field, field.rejected())),
            NotFound => self.push(FieldError::not_found(field, field.rejected())),
        }
    }

    fn select(&mut self, field: &Field, pattern: &str, wanted: fn(&Value) -> bool, rules: &[Rule]) {
        field.visit(pattern, wanted, &mut |field| self.check(field, rules));
    }

    /// Applies a rule and returns whether it found no error.
    pub(super) fn passes(&mut self, field: &Field, rule: &Rule) -> bool {
        let before = self.count;
        self.apply(field, rule);
        self.count == before
    }

    /// Remembers a text, and returns whether a field of the same name has had it within the enclosing `scope`.
    pub(super) fn repeats(&mut self, field: &Field, scope: &str, text: &str) -> bool {
        !self.seen.insert((std::ptr::from_ref(field.up(scope).value()).addr(), [field.key(), text].join(":")))
    }

    pub(super) fn push(&mut self, error: FieldError) {
        self.count += 1;
        if self.count <= MAX_ERRORS {
            self.errors.push(error);
        }
    }

    pub(super) fn forbidden(&mut self, field: &Field, detail: &str) {
        self.push(FieldError::forbidden(field, detail));
    }

    pub(super) fn duplicate_text(&mut self, field: &Field, text: &str) {
        self.push(FieldError::duplicate(field, text));
    }

    pub(super) fn invalid(&mut self, field: &Field, detail: &str) {
        self.push(FieldError::invalid(field, field.rejected(), detail));
    }

    pub(super) fn invalid_each(&mut self, field: &Field, details: Vec<String>) {
        details.iter().for_each(|detail| self.invalid(field, detail));
    }

    /// Reports a text other than the field's value as invalid.
    pub(super) fn invalid_text(&mut self, field: &Field, text: &str, detail: &str) {
        self.push(FieldError::invalid(field, text, detail));
    }

    /// Like the rule `Format`, for a text other than the field's value.
    pub(super) fn format(&mut self, field: &Field, text: &str, problems: fn(&str) -> Vec<String>) {
        problems(text).iter().for_each(|detail| self.invalid_text(field, text, detail));
    }
}

fn is_zero(value: &Value) -> bool {
    match &value.data {
        Data::Null | Data::Bool(false) | Data::Int(0) => true,
        Data::String(text) => text.is_empty(),
        Data::List(items) => items.is_empty(),
        Data::Map(entries) => entries.is_empty(),
        _ => false,
    }
}

/// For `Showing`: a text that is formatted as JSON since 1.34, because the server passes a pointer or an `IntOrString`.
pub(super) fn as_json(field: &Field) -> BadValue {
    if field.release().has(Fact::ValuesAsJson) { BadValue::json(field.value()) } else { field.rejected_whole() }
}

/// For `Showing`: a quantity that the server passes as a struct.
pub(super) fn as_struct(field: &Field) -> BadValue {
    field.rejected_whole()
}
