//! Formats a rejected value as the API server does, which depends on its Go type.

use super::{MISSING, quantity, text};
use crate::errors::BadValue;
use crate::schema::{Scalar, Struct, Type};
use crate::value::{Data, Value};

/// Plain strings are quoted. Everything else, including strings of a named type such as `v1.Protocol`, is JSON.
pub(super) fn value(kind: Option<&Type>, value: &Value) -> BadValue {
    match (kind.map(Type::pointed_at), &value.data) {
        (Some(Type::Scalar("string", _)), _) | (Some(Type::IntOrString), Data::String(_)) => text(value).into(),
        (Some(Type::Quantity), _) => (&quantity(value).map(|amount| amount.canonical()).unwrap_or_default()).into(),
        _ => json(kind.unwrap_or(&Type::Open), value),
    }
}

fn json(kind: &Type, value: &Value) -> BadValue {
    match (kind, &value.data) {
        (Type::Scalar(_, Scalar::String), _) => BadValue::named(text(value)),
        (Type::Scalar(_, Scalar::Bool), Data::Null) => false.into(),
        (Type::Scalar(..) | Type::IntOrString, Data::Null) => 0.into(),
        (Type::Struct(structure), _) => members(structure, value),
        (Type::Pointer(inner), _) if !value.is_null() => json(inner, value),
        (Type::Slice(item @ Type::Struct(_)), Data::List(items)) => {
            let (values, texts): (Vec<_>, Vec<_>) = items.iter().map(|value| json(item, value)).map(|bad| (bad.value, bad.text)).unzip();
            BadValue { value: values.into(), text: format!("[{}]", texts.join(",")) }
        }
        _ => BadValue::json(value),
    }
}

/// The server validates internal copies of most types. They have no JSON tags, so all fields appear under their Go
/// names. Only the types of `meta.v1` look as they do in a manifest.
fn members(structure: &Struct, value: &Value) -> BadValue {
    let is_tagged = structure.package.ends_with("meta.v1");
    let (mut tree, mut parts) = (Value::map([]), Vec::new());
    for field in structure.fields {
        let bad = json(&field.kind, value.get(field.json).unwrap_or(&MISSING));
        if !(is_tagged && field.omitempty && ["null", "[]", "{}"].contains(&bad.text.as_str())) {
            let name = if is_tagged { field.json } else { field.name };
            parts.push(format!("\"{name}\":{}", bad.text));
            tree.set(name, bad.value);
        }
    }
    BadValue { value: tree, text: format!("{{{}}}", parts.join(",")) }
}
