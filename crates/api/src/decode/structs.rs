//! Decodes structs, lists, maps and basic types according to the schema, with the results and errors of sigs.k8s.io/json.

use super::leaves;
use super::{DecodeError, StrictError};
use crate::go_text::quote;
use crate::json::json_type;
use crate::release::{Fact, Release};
use crate::schema::{Field, Scalar, Struct, Type};
use crate::value::{Data, Map, Value};

/// Maximum number of unknown fields to report.
const MAX_STRICT_ERRORS: usize = 100;

/// The way from the root to a value.
pub(super) enum Place<'a> {
    Root,
    /// `owner` is the Go name of the struct, and `embedded_in` that of the embedded struct which declares the member.
    Member {
        parent: &'a Place<'a>,
        owner: &'a str,
        embedded_in: Option<&'a str>,
        name: &'a str,
    },
    Item(&'a Place<'a>, usize),
    Entry(&'a Place<'a>, &'a str),
}

impl Place<'_> {
    /// Returns the path that errors about unknown fields have, such as `spec.containers[0].image`.
    fn path(&self) -> String {
        match self {
            Place::Root => String::new(),
            Place::Member { parent: Place::Root, name, .. } | Place::Entry(Place::Root, name) => name.to_string(),
            Place::Member { parent, name, .. } | Place::Entry(parent, name) => format!("{}.{name}", parent.path()),
            Place::Item(parent, index) => format!("{}[{index}]", parent.path()),
        }
    }

    /// Returns the innermost struct and the path that type errors have, such as `Probe` and
    /// `.spec.containers.livenessProbe.ProbeHandler.exec`.
    fn go_path(&self) -> (&str, String) {
        match self {
            Place::Root => ("", String::new()),
            Place::Member { parent, owner, embedded_in, name } => {
                let embedded = embedded_in.map(|structure| format!(".{structure}")).unwrap_or_default();
                (owner.rsplit('.').next().unwrap_or(owner), format!("{}{embedded}.{name}", parent.go_path().1))
            }
            Place::Item(parent, _) | Place::Entry(parent, _) => parent.go_path(),
        }
    }

    fn wrong_type(&self, value: &Value, found: &str, expected: &str) -> DecodeError {
        let target = match self.go_path() {
            (_, path) if path.is_empty() => "Go value".to_string(),
            (owner, path) => format!("Go struct field {owner}{path}"),
        };
        DecodeError { message: format!("json: cannot unmarshal {found} into {target} of type {expected}"), position: value.at }
    }
}

/// Returns the decoded struct and its unknown fields.
///
/// An invalid quantity, time or `IntOrString` takes precedence over other errors, even if it comes later.
pub(super) fn decode(
    release: Release,
    structure: &'static Struct,
    value: &Value,
    place: &Place,
) -> Result<(Value, Vec<StrictError>), DecodeError> {
    let mut findings = Findings { release, ..Findings::default() };
    let decoded = convert(&Type::Struct(structure), value, place, &mut findings)?;
    findings.first_wrong_type.map_or(Ok((decoded, findings.unknown_fields)), Err)
}

#[derive(Default)]
struct Findings {
    release: Release,
    first_wrong_type: Option<DecodeError>,
    unknown_fields: Vec<StrictError>,
}

/// `null` becomes the type's zero value. So do empty lists and maps, which protobuf does not distinguish from nil.
fn convert(kind: &Type, value: &Value, place: &Place, findings: &mut Findings) -> Result<Value, DecodeError> {
    let data = match (kind, &value.data) {
        (_, Data::Null) => zero(kind),
        (Type::Pointer(inner), _) => return convert(inner, value, place, findings),
        (Type::Struct(structure), Data::Map(given)) => Data::Map(members(structure, given, place, findings)?),
        (Type::Slice(item), Data::List(given)) => {
            let mut items = Vec::with_capacity(given.len());
            for (index, element) in given.iter().enumerate() {
                items.push(convert(item, element, &Place::Item(place, index), findings)?);
            }
            if items.is_empty() { Data::Null } else { Data::List(items) }
        }
        (Type::Map(_, item), Data::Map(given)) => {
            let mut entries = Map::new();
            for (key, element) in given {
                entries.insert(key.clone(), convert(item, element, &Place::Entry(place, key), findings)?);
            }
            if entries.is_empty() { Data::Null } else { Data::Map(entries) }
        }
        (Type::Scalar(_, Scalar::String) | Type::IntOrString, Data::String(_))
        | (Type::Scalar(_, Scalar::Bool), Data::Bool(_))
        | (Type::Scalar(_, Scalar::Int64), Data::Int(_))
        | (Type::Scalar(_, Scalar::Int32) | Type::IntOrString, Data::Int(-0x8000_0000..0x8000_0000))
        | (Type::Open, _) => value.data.clone(),
        (Type::Quantity, _) => leaves::quantity(value)?,
        (Type::Time, Data::String(text)) => leaves::time(text).map_err(|message| DecodeError { message, position: value.at })?,
        (Type::Time, _) => return Err(place.wrong_type(value, json_type(value), "string")),
        (Type::IntOrString, _) => return Err(place.wrong_type(value, &describe(kind, value), "int32")),
        _ => {
            findings.first_wrong_type.get_or_insert_with(|| place.wrong_type(value, &describe(kind, value), &kind.go_name()));
            Data::Null
        }
    };
    Ok(Value { data, at: value.at, key_at: value.key_at })
}

fn members(structure: &'static Struct, given: &Map, parent: &Place, findings: &mut Findings) -> Result<Map, DecodeError> {
    let mut members = Map::new();
    let release = findings.release;
    for (name, value) in given {
        if let Some(member) = structure.member(name).filter(|member| release.knows(structure, member.field)) {
            let embedded_in = member.embedded_in.filter(|_| release.has(Fact::TypeErrorsNameEmbeddedStructs));
            let place = Place::Member { parent, owner: structure.go, embedded_in, name };
            members.insert(name.clone(), convert(&member.field.kind, value, &place, findings)?);
        } else if !release.accepts_besides(structure, name) && findings.unknown_fields.len() < MAX_STRICT_ERRORS {
            let path = Place::Entry(parent, name).path();
            if findings.unknown_fields.iter().all(|earlier| earlier.path != path) {
                findings.unknown_fields.push(StrictError {
                    message: format!("unknown field {}", quote(&path)),
                    path,
                    position: value.key_at,
                });
            }
        }
    }
    normalize_fields(structure, &mut members);
    Ok(members)
}

/// Names the JSON type of a value that does not fit. If the field takes other numbers, also shows the number.
fn describe(kind: &Type, value: &Value) -> String {
    match (kind, &value.data) {
        (Type::Scalar(_, Scalar::Int32 | Scalar::Int64) | Type::IntOrString, Data::Int(_) | Data::Float(_)) => {
            format!("number {}", value.to_json())
        }
        _ => json_type(value).to_string(),
    }
}

/// Returns the JSON of an unset field.
fn zero(kind: &Type) -> Data {
    match kind {
        Type::Scalar(_, Scalar::String) => Data::String(String::new()),
        Type::Scalar(_, Scalar::Bool) => Data::Bool(false),
        Type::Scalar(_, Scalar::Int32 | Scalar::Int64) | Type::IntOrString => Data::Int(0),
        Type::Struct(structure) => {
            let mut members = Map::new();
            normalize_fields(structure, &mut members);
            Data::Map(members)
        }
        Type::Quantity => Data::String("0".to_string()),
        Type::Pointer(_) | Type::Slice(_) | Type::Map(..) | Type::Time | Type::Open => Data::Null,
    }
}

/// Returns whether `omitempty` or `omitzero` omits a value.
fn is_omitted(field: &Field, data: &Data) -> bool {
    let empty = match (&field.kind, data) {
        (Type::Scalar(..), Data::String(text)) => text.is_empty(),
        (Type::Scalar(..), Data::Bool(flag)) => !flag,
        (Type::Scalar(..), Data::Int(number)) => *number == 0,
        (Type::Pointer(_) | Type::Slice(_) | Type::Map(..) | Type::Open, Data::Null) => true,
        _ => false,
    };
    (field.omitempty && empty) || (field.omitzero && *data == Data::Null)
}

/// Adds unset fields that JSON always contains, and removes fields that it omits.
fn normalize_fields(structure: &'static Struct, members: &mut Map) {
    for member in structure.members() {
        let field = member.field;
        match members.get(field.json) {
            Some(value) if is_omitted(field, &value.data) => {
                members.remove(field.json);
            }
            Some(_) => {}
            None => {
                let data = zero(&field.kind);
                if !is_omitted(field, &data) {
                    members.insert(field.json.to_string(), Value::from(data));
                }
            }
        }
    }
}
