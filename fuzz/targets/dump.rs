//! The output of `kubectl get -o yaml`, damaged in any way.
#![no_main]

use libfuzzer_sys::fuzz_target;
use rollscope_playground::dump;

fuzz_target!(|text: &str| {
    let read = dump::read(text);
    let is_named = |object: &&_| rollscope_api::value::Value::at_path(object, &["metadata", "name"]).is_some();
    assert_eq!(read.objects.iter().filter(is_named).count(), read.objects.len(), "each object has a name");
    assert!(read.unread.iter().all(|unread| unread.line > 0), "whatever is unread has a line");
    drop(dump::why_empty(text));
});
