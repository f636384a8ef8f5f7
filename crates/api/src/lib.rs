//! Kubernetes API objects for Deployments: parses, decodes, defaults, validates and prints them as kube-apiserver 1.36
//! does. Contains no cluster state, clock or user interface.

pub mod beta;
pub mod client_validation;
pub mod decode;
pub mod defaults;
pub mod deployment;
pub mod disabled_fields;
pub mod endpoint_slice;
pub mod errors;
pub mod event;
mod field;
pub mod go_format;
pub mod go_text;
pub mod hint;
pub mod int_or_string;
pub mod json;
pub mod labels;
pub mod limits;
pub mod meta;
pub mod names;
pub mod node;
pub mod not_modelled;
pub mod pod;
pub mod pod_template_hash;
pub mod qos;
pub mod quantity;
pub mod release;
pub mod replica_set;
pub mod reported;
pub mod schema;
pub mod service;
pub mod time;
pub mod validation;
pub mod value;
pub mod warnings;
pub mod yaml;
pub mod yaml_print;
