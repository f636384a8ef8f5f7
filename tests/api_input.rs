//! Random input for `crates/api`: it is accepted or rejected without a panic, and accepted input survives printing and parsing.

use crate::random::damaged;
use proptest::prelude::*;
use rollscope_api::int_or_string::IntOrString;
use rollscope_api::labels::Selector;
use rollscope_api::quantity::Quantity;
use rollscope_api::value::{Map, Value};
use rollscope_api::{
    client_validation, decode, defaults, disabled_fields, hint, not_modelled, pod_template_hash, validation, warnings, yaml,
};

const MANIFEST: &str = "apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: &l {app: web}
spec:
  replicas: 3
  selector: {matchLabels: *l}
  template:
    metadata: {labels: {<<: *l}}
    spec:
      containers:
      - name: web
        image: \"nginx:1.14.2\"
        command: [sh, -c, |
          x
          ]
        resources: {limits: {cpu: 100m}}
";

/// Parses, checks, prints, decodes, defaults and hashes a manifest, as far as it is valid.
fn process(text: &str) {
    for document in yaml::parse_documents(text).into_iter().flatten() {
        let mut value = document.value;
        let _ = (document.position, client_validation::validate(&value), decode::check_metadata(&value), not_modelled::find(&value));
        let _ = (value.to_json(), value.to_yaml());
        decode::drop_null_members(&mut value);
        if let Ok(decoded) = decode::decode(&value) {
            let mut object = decoded.value;
            defaults::apply(&mut object);
            if let Some(template) = object.at_path(&["spec", "template"]) {
                let _ = pod_template_hash::compute_hash(template, Some(1));
            }
        }
    }
}

/// Returns whether a quantity is printed without the suffix that it needs, because there is none above E.
///
/// Kubernetes prints 10^21 as `1`, and so does this engine.
fn loses_its_suffix(quantity: &Quantity) -> bool {
    let canonical = quantity.canonical();
    (21..=48).step_by(3).any(|zeros| Quantity::parse(&format!("{canonical}e{zeros}")).as_ref() == Ok(quantity))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_text_makes_parsing_panic(text in "\\PC{0,200}") {
        process(&text);
    }

    #[test]
    fn no_text_that_resembles_yaml_makes_parsing_panic(text in "[-:?\\[\\]{},#&*!|>'\"%@` \n\ta-c0-9~<]{0,120}") {
        process(&text);
    }

    #[test]
    fn no_text_that_resembles_json_makes_parsing_panic(text in "\\{[-:\\[\\]{},\"\\\\ \ntrufalsen0-9.eE+]{0,80}") {
        process(&text);
    }

    #[test]
    fn no_damaged_manifest_makes_parsing_panic(text in damaged(MANIFEST)) {
        process(&text);
    }

    #[test]
    fn no_value_of_a_field_makes_parsing_panic(text in ".{0,40}", total in any::<i64>()) {
        let _ = Quantity::parse(&text).map(|quantity| (quantity.value(), quantity.milli_value(), quantity.dump()));
        let _ = IntOrString::String(text.as_str().into()).scaled_value_wide(total, true);
        let _ = hint::nearest(&text, ["RollingUpdate", "Recreate"]);
        let _ = Selector::parse(&text);
    }

    #[test]
    fn printed_yaml_is_parsed_as_the_same_value(text in damaged(MANIFEST)) {
        for document in yaml::parse_documents(&text).into_iter().flatten() {
            let printed = document.value.to_yaml();
            // These characters end a line, so a plain scalar cannot contain them.
            if !printed.contains(['\u{2028}', '\u{2029}']) {
                let parsed = yaml::parse_documents(&printed).pop().expect("there is one document").expect("the document is valid");
                prop_assert_eq!(parsed.value, document.value);
            }
        }
    }

    #[test]
    fn printed_quantities_are_parsed_as_the_same_amount(
        text in "[+-]?[0-9]{0,30}(\\.[0-9]{0,15})?([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{0,3})?",
    ) {
        if let Ok(quantity) = Quantity::parse(&text) {
            let parsed = Quantity::parse(&quantity.canonical()).expect("the canonical form is valid");
            prop_assert_eq!(parsed.canonical(), quantity.canonical());
            prop_assert!(parsed == quantity || loses_its_suffix(&quantity), "{}", quantity.canonical());
        }
    }

    #[test]
    fn adding_and_subtracting_a_quantity_changes_nothing(text in "[+-]?[0-9]{1,30}(\\.[0-9]{0,15})?([numkMGTPE]|[KMGTPE]i)?") {
        let quantity = Quantity::parse(&text).expect("a valid quantity");
        let mut sum = quantity.clone();
        sum.add(&quantity);
        sum.sub(&quantity);
        prop_assert_eq!(sum, quantity);
    }

    #[test]
    fn quantities_with_huge_exponents_are_added_quickly(digits in "[0-9]{1,30}", exponent in any::<i64>()) {
        if let Ok(quantity) = Quantity::parse(&format!("{digits}e{exponent}")) {
            let mut sum = quantity.clone();
            sum.add(&Quantity::parse("1").expect("a valid quantity"));
            let _ = (sum.value(), sum.canonical(), sum > quantity);
        }
    }

    #[test]
    fn printed_selectors_are_parsed_as_the_same_selector(
        text in "(!?[a-c]{1,2}( (in|notin) \\([a-c]{0,1}(,[a-c]){0,2}\\)|(=|==|!=)[a-c]{0,2}|)(, ?|)){0,4}",
    ) {
        if let Ok(selector) = Selector::parse(&text) {
            prop_assert_eq!(Selector::parse(&selector.to_string()), Ok(selector));
        }
    }
}

/// Any tree of values, mostly with keys that the API knows.
fn tree() -> impl Strategy<Value = Value> {
    let keys = "metadata name spec template containers env resources limits ports volumes affinity strategy rollingUpdate maxSurge x";
    let keys: Vec<&str> = keys.split(' ').collect();
    let leaf = prop_oneof![
        Just(Value::null()),
        any::<bool>().prop_map(Value::from),
        any::<i64>().prop_map(Value::from),
        ".{0,6}".prop_map(Value::from)
    ];
    leaf.prop_recursive(6, 48, 4, move |inner| {
        let key = prop::sample::select(keys.clone()).prop_map(String::from);
        prop_oneof![
            prop::collection::vec(inner.clone(), 0..3).prop_map(Value::from),
            prop::collection::btree_map(key, inner, 0..4).prop_map(|members| Value::from(members.into_iter().collect::<Map>())),
        ]
    })
}

proptest! {
    #[test]
    fn an_object_without_a_name_is_invalid_whatever_its_spec(
        spec in tree(), kind in prop::sample::select(vec!["Deployment", "ReplicaSet", "Pod", "ResourceQuota"]),
    ) {
        let api_version = if kind == "Pod" || kind == "ResourceQuota" { "v1" } else { "apps/v1" };
        let object = Value::map([("apiVersion", Value::from(api_version)), ("kind", Value::from(kind)), ("spec", spec)]);
        // Validation must not rely on the checks of decoding, so it also gets the object as it is.
        let decoded = decode::decode(&object).map(|decoded| decoded.value);
        for mut object in [Some(object), decoded.ok()].into_iter().flatten() {
            if kind != "ResourceQuota" && object.get("spec").is_some_and(|spec| spec.as_map().is_some()) {
                defaults::apply(&mut object);
                let defaulted = object.clone();
                defaults::apply(&mut object);
                prop_assert_eq!(&object, &defaulted, "defaulting twice gives another object");
            }
            disabled_fields::drop_from(&mut object);
            let written = validation::as_written(&object, &object);
            for validate in [validation::deployment, validation::replica_set, validation::pod, validation::resource_quota] {
                let errors = validate(&written);
                prop_assert!(errors.iter().any(|error| error.field == "metadata.name"), "{:?}", errors);
            }
            let _ = (warnings::deployment(&object), warnings::pod(&object), validation::update::deployment(&object, &object));
        }
    }
}

#[test]
fn deep_and_long_texts_are_parsed_quickly() {
    let nested_aliases: String = (1..20_000).map(|i| format!("- &a{i} [*a{}]\n", i - 1)).collect();
    for text in [
        "[".repeat(1 << 20),
        "{".repeat(1 << 20),
        "{\"a\":".repeat(1 << 17),
        "- ".repeat(1 << 19),
        "? ".repeat(1 << 19),
        "&a ".repeat(1 << 18),
        "!a ".repeat(1 << 18),
        "a: ".repeat(1 << 18),
        format!("- &a0 x\n{nested_aliases}"),
        format!("\"{}", "x\n".repeat(1 << 18)),
        format!("a: |\n{}", "  x\n".repeat(1 << 17)),
        (0..60_000).map(|i| format!("k{i}: {i}\n")).collect(),
        "a: 1\n".repeat(1 << 17),
        "---\na: 1\n".repeat(1 << 16),
    ] {
        process(&text);
    }
}
