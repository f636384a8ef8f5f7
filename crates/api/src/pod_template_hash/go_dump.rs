//! Prints a Pod template as go-spew does.
//!
//! Models `ConfigState.Fprintf("%#v")` of the go-spew copy in k8s.io/utils, driven by the schema. Each value has its
//! type in front, except list items and map values: `Replicas:(*int32)3`, but `[a b]`. Leaves out the fields of a time
//! that is not zero.

use crate::quantity::Quantity;
use crate::release::{FieldChange, Release};
use crate::schema::{Struct, Type, pod_template_spec};
use crate::value::{Data, Value};
use std::fmt::{Result, Write};

pub(super) fn write_template(release: Release, metadata: &Value, spec: &Value, out: &mut impl Write) -> Result {
    let changes: &Vec<&FieldChange> = &release.field_changes().collect();
    let structure = pod_template_spec();
    write!(out, "({}){{", structure.go)?;
    for (i, field) in structure.fields.iter().enumerate() {
        separate(i, out)?;
        write!(out, "{}:", field.name)?;
        let member = if field.json == "metadata" { metadata } else { spec };
        write_typed(&field.kind, Some(member), changes, out)?;
    }
    out.write_str("}")
}

fn separate(index: usize, out: &mut impl Write) -> Result {
    if index > 0 { out.write_str(" ") } else { Ok(()) }
}

/// Writes a value with its type in front.
fn write_typed(kind: &Type, value: Option<&Value>, changes: &[&FieldChange], out: &mut impl Write) -> Result {
    out.write_str("(")?;
    type_name(kind, out)?;
    out.write_str(")")?;
    write_untyped(kind, value, changes, out)
}

fn type_name(kind: &Type, out: &mut impl Write) -> Result {
    match kind {
        Type::Pointer(inner) => {
            out.write_str("*")?;
            type_name(inner, out)
        }
        Type::Slice(item) => {
            out.write_str("[]")?;
            type_name(item, out)
        }
        Type::Scalar(go, _) | Type::Map(go, _) => out.write_str(go),
        Type::Struct(structure) => out.write_str(structure.go),
        _ => out.write_str(&kind.go_name()),
    }
}

/// Writes a value without its type.
fn write_untyped(kind: &Type, value: Option<&Value>, changes: &[&FieldChange], out: &mut impl Write) -> Result {
    let value = value.filter(|value| !value.is_null());
    match kind {
        Type::Scalar(..) => scalar(kind, value, out),
        Type::Struct(inner) => structure(inner, value, changes, out),
        Type::Quantity => quantity(value, out),
        Type::IntOrString => int_or_string(value, out),
        Type::Time => out.write_str("{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}"),
        Type::Open => out.write_str("{Raw:([]uint8)<nil>}"),
        Type::Pointer(_) | Type::Slice(_) | Type::Map(..) if value.is_none() => out.write_str("<nil>"),
        Type::Pointer(inner) => write_untyped(inner, value, changes, out),
        Type::Slice(item) => {
            let items = value.map(Value::items).unwrap_or_default();
            // The API server stores an empty list as nil, so the controller never sees one.
            if items.is_empty() {
                return out.write_str("<nil>");
            }
            out.write_str("[")?;
            for (i, element) in items.iter().enumerate() {
                separate(i, out)?;
                write_untyped(item, Some(element), changes, out)?;
            }
            out.write_str("]")
        }
        Type::Map(_, item) => {
            let members = value.and_then(Value::as_map).filter(|members| !members.is_empty());
            let Some(members) = members else { return out.write_str("<nil>") };
            out.write_str("map[")?;
            for (i, (key, element)) in members.iter().enumerate() {
                separate(i, out)?;
                write!(out, "{key}:")?;
                write_untyped(item, Some(element), changes, out)?;
            }
            out.write_str("]")
        }
    }
}

fn scalar(kind: &Type, value: Option<&Value>, out: &mut impl Write) -> Result {
    use crate::schema::Scalar;
    match (kind, value.map(|value| &value.data)) {
        (_, Some(Data::String(text))) => out.write_str(text),
        (_, Some(Data::Bool(flag))) => write!(out, "{flag}"),
        (_, Some(Data::Int(number))) => write!(out, "{number}"),
        (Type::Scalar(_, Scalar::Bool), _) => out.write_str("false"),
        (Type::Scalar(_, Scalar::Int32 | Scalar::Int64), _) => out.write_str("0"),
        _ => Ok(()),
    }
}

fn structure(structure: &Struct, value: Option<&Value>, changes: &[&FieldChange], out: &mut impl Write) -> Result {
    out.write_str("{")?;
    let changed = || changes.iter().filter(|change| change.structure == structure.go);
    let fields = structure.fields.iter().filter(|field| !changed().any(|change| change.name == field.name));
    for (i, field) in fields.enumerate() {
        separate(i, out)?;
        out.write_str(field.name)?;
        out.write_str(":")?;
        // The fields of an embedded struct belong to the parent object in JSON.
        let member = if field.inline { value } else { value.and_then(|value| value.get(field.json)) };
        write_typed(&field.kind, member, changes, out)?;
        // The fields that the schema lacks are behind feature gates, so the API server drops their values.
        for change in changed() {
            if let Some((go, _)) = change.added.filter(|(_, after)| *after == field.name) {
                write!(out, " {}:({go})<nil>", change.name)?;
            }
        }
    }
    out.write_str("}")
}

fn quantity(value: Option<&Value>, out: &mut impl Write) -> Result {
    let text = value.and_then(Value::as_str).unwrap_or("0");
    match Quantity::parse(text) {
        Ok(quantity) => out.write_str(&quantity.dump_fields()),
        // Unreachable for decoded objects: decoding rejects invalid quantities.
        Err(_) => out.write_str(text),
    }
}

fn int_or_string(value: Option<&Value>, out: &mut impl Write) -> Result {
    match value.map(|value| &value.data) {
        Some(Data::String(text)) => write!(out, "{{Type:(intstr.Type)1 IntVal:(int32)0 StrVal:(string){text}}}"),
        Some(Data::Int(number)) => write!(out, "{{Type:(intstr.Type)0 IntVal:(int32){number} StrVal:(string)}}"),
        _ => out.write_str("{Type:(intstr.Type)0 IntVal:(int32)0 StrVal:(string)}"),
    }
}
