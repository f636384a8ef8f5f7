//! Formats a rejected value as releases before 1.34 do: with Go's `%#v`, and with the names of the server's internal types.
//!
//! A pointer inside a struct is an address, which differs with every request. It is printed as `0xADDRESS`.

use super::{MISSING, quantity, text};
use crate::go_text::quote;
use crate::release::Release;
use crate::schema::{Scalar, Struct, Type};
use crate::value::{Data, Value};

pub(super) fn of(release: Release, kind: &Type, value: &Value) -> String {
    match kind {
        Type::Pointer(_) if value.is_null() => quote("null"),
        _ => syntax(release, kind.pointed_at(), value, "core"),
    }
}

/// `package` is that of the enclosing struct.
fn syntax(release: Release, kind: &Type, value: &Value, package: &str) -> String {
    let name = type_name(kind, package);
    let parts: Vec<String> = match (kind, &value.data) {
        (Type::Scalar(_, Scalar::String), _) => return quote(text(value)),
        (Type::Scalar(_, Scalar::Bool), _) => return value.as_bool().unwrap_or_default().to_string(),
        (Type::Scalar(..), _) => return value.as_i64().unwrap_or_default().to_string(),
        (Type::Pointer(_), Data::Null) => return format!("({name})(nil)"),
        (Type::Pointer(_), _) => return format!("({name})(0xADDRESS)"),
        (Type::Slice(_) | Type::Map(..), Data::Null) => return format!("{name}(nil)"),
        (Type::Quantity, _) => return quantity(value).map(|amount| amount.go_syntax()).unwrap_or_default(),
        (Type::Time | Type::Open, _) => return value.to_json(),
        (Type::IntOrString, Data::String(text)) => vec![format!("Type:1, IntVal:0, StrVal:{}", quote(text))],
        (Type::IntOrString, _) => vec![format!("Type:0, IntVal:{}, StrVal:\"\"", value.as_i64().unwrap_or_default())],
        (Type::Slice(item), _) => value.items().iter().map(|value| syntax(release, item, value, package)).collect(),
        (Type::Map(_, item), _) => {
            let entries = value.as_map().into_iter().flatten();
            entries.map(|(key, value)| format!("{}:{}", quote(key), syntax(release, item, value, package))).collect()
        }
        (Type::Struct(structure), _) => {
            let fields = structure.fields.iter().filter(|field| release.knows(structure, field)).map(|field| {
                let member = if field.inline { value } else { value.get(field.json).unwrap_or(&MISSING) };
                format!("{}:{}", field.name, syntax(release, &field.kind, member, package_of(structure)))
            });
            fields.collect()
        }
    };
    format!("{name}{{{}}}", parts.join(", "))
}

fn type_name(kind: &Type, package: &str) -> String {
    match kind {
        Type::Pointer(inner) => format!("*{}", type_name(inner, package)),
        Type::Slice(item) => format!("[]{}", type_name(item, package)),
        Type::Struct(structure) => format!("{}.{}", package_of(structure), structure.short_name()),
        Type::Scalar(name, _) | Type::Map(name, _) => {
            name.strip_prefix("v1.").map_or_else(|| name.to_string(), |name| format!("{package}.{name}"))
        }
        _ => kind.go_name(),
    }
}

/// Returns `apps` for `io.k8s.api.apps.v1`. The types of `meta.v1` have no internal copies.
fn package_of(structure: &Struct) -> &'static str {
    match structure.package.rsplit('.').nth(1) {
        Some("meta") => "v1",
        group => group.unwrap_or("core"),
    }
}
