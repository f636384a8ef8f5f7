//! A tree of JSON-like values that remember their positions in the source text.
//!
//! All input is parsed into such a tree first. Decoding, defaulting, patching, hashing and printing then work on it,
//! guided by the schema. Comparisons ignore positions.

mod map;

pub use map::{Entry, Map};

use std::collections::BTreeMap;
use std::fmt;

/// A line and column in a text, both starting at 1. `Position::NONE` (0, 0) stands for an unknown position.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub line: u32,
    pub column: u32,
}

impl Position {
    /// The position of a value that does not come from a text.
    pub const NONE: Position = Position { line: 0, column: 0 };

    pub fn is_known(self) -> bool {
        self.line > 0
    }
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}", self.line, self.column)
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub enum Data {
    #[default]
    Null,
    Bool(bool),
    /// An integer that fits in 64 bits.
    Int(i64),
    Float(f64),
    String(String),
    List(Vec<Value>),
    Map(Map),
}

#[derive(Clone, Default)]
pub struct Value {
    pub data: Data,
    /// Start of the value.
    pub at: Position,
    /// Start of the key in front of it; `Position::NONE` for list items and the root.
    pub key_at: Position,
}

impl PartialEq for Value {
    fn eq(&self, other: &Value) -> bool {
        self.data == other.data
    }
}

// Neither JSON nor the supported YAML has NaN, so equality is reflexive.
impl Eq for Value {}

impl fmt::Debug for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.to_json())
    }
}

impl From<Data> for Value {
    fn from(data: Data) -> Value {
        Value { data, at: Position::NONE, key_at: Position::NONE }
    }
}

macro_rules! value_from {
    ($($type:ty => |$x:ident| $data:expr),* $(,)?) => {
        $(impl From<$type> for Value {
            fn from($x: $type) -> Value {
                Value::from($data)
            }
        })*
    };
}

value_from! {
    bool => |x| Data::Bool(x),
    i32 => |x| Data::Int(i64::from(x)),
    i64 => |x| Data::Int(x),
    &str => |x| Data::String(x.to_string()),
    String => |x| Data::String(x),
    Vec<Value> => |x| Data::List(x),
    Map => |x| Data::Map(x),
    &BTreeMap<String, String> => |x| Data::Map(x.iter().map(|(k, v)| (k.clone(), Value::from(v.as_str()))).collect()),
}

impl Value {
    pub fn null() -> Value {
        Value::default()
    }

    pub fn map<const N: usize>(members: [(&str, Value); N]) -> Value {
        Value::from(members.into_iter().map(|(k, v)| (k.to_string(), v)).collect::<Map>())
    }

    pub fn is_null(&self) -> bool {
        matches!(self.data, Data::Null)
    }

    pub fn as_map(&self) -> Option<&Map> {
        match &self.data {
            Data::Map(map) => Some(map),
            _ => None,
        }
    }

    pub fn as_map_mut(&mut self) -> Option<&mut Map> {
        match &mut self.data {
            Data::Map(map) => Some(map),
            _ => None,
        }
    }

    /// Returns the elements of a list, or an empty slice for any other value.
    pub fn items(&self) -> &[Value] {
        match &self.data {
            Data::List(items) => items,
            _ => &[],
        }
    }

    /// Returns the items of a member, or none if it is missing.
    pub fn list(&self, key: &str) -> &[Value] {
        self.get(key).map(Value::items).unwrap_or_default()
    }

    /// Returns the text of a member, or an empty one if it is missing.
    pub fn text(&self, key: &str) -> &str {
        self.get(key).and_then(Value::as_str).unwrap_or_default()
    }

    pub fn as_str(&self) -> Option<&str> {
        match &self.data {
            Data::String(text) => Some(text),
            _ => None,
        }
    }

    pub fn as_i64(&self) -> Option<i64> {
        match self.data {
            Data::Int(number) => Some(number),
            _ => None,
        }
    }

    pub fn as_bool(&self) -> Option<bool> {
        match self.data {
            Data::Bool(flag) => Some(flag),
            _ => None,
        }
    }

    /// Returns a member of a map. `None` if there is no such key, or if this is not a map.
    pub fn get(&self, key: &str) -> Option<&Value> {
        self.as_map()?.get(key)
    }

    /// Follows a path of keys through nested maps.
    pub fn at_path(&self, path: &[&str]) -> Option<&Value> {
        path.iter().try_fold(self, |value, key| value.get(key))
    }

    /// Sets a member but keeps its position. Replaces this value with a map if it is not one.
    pub fn set(&mut self, key: &str, value: Value) {
        self.entry(key).data = value.data;
    }

    /// Returns a member, inserting `null` if it is missing. Replaces this value with an empty map if it is not a map.
    pub fn entry(&mut self, key: &str) -> &mut Value {
        if self.as_map().is_none() {
            self.data = Data::Map(Map::new());
        }
        let map = self.as_map_mut().expect("made a map above");
        map.entry(key.to_string()).or_default()
    }

    /// Returns the members whose values are strings.
    pub fn string_map(&self) -> BTreeMap<String, String> {
        let members = self.as_map().into_iter().flatten();
        members.filter_map(|(k, v)| Some((k.clone(), v.as_str()?.to_string()))).collect()
    }
}
