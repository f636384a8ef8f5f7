//! `cargo xtask profile`: records which functions of the Wasm modules a first visit does not call. They are loaded later: see `split.rs`.
//!
//! `profiles/` has a file for each module, with a hash of each such function's name. Functions that are new since the last recording
//! are loaded at once.

use std::collections::{BTreeMap, HashSet};
use std::hash::Hasher;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};
use fnv::FnvHasher;
use walrus::ir::{Const, GlobalSet, Value};
use walrus::{ConstExpr, Module, ValType};

use crate::chromium;
use crate::command;
use crate::dist;
use crate::files;
use crate::project::Project;
use crate::wasm::Profile;
use crate::wasm_std;

/// Precedes the hash in the names of exported globals.
const CALLED: &str = "called:";
/// The file with the version of the compiler that the profiles were recorded with.
const COMPILER: &str = "compiler";
/// Parts of the names of functions that never wait, because no recording can tell whether a visit calls them. A hash table compares keys
/// only if their hashes collide, a comparison of two views stops at the first difference, and Yew drops a render that a newer one overtakes.
const CALLED_BY_CHANCE: [&str; 3] = ["hashbrown::raw", " as core::cmp::PartialEq", "lifecycle::RenderRunner"];

/// Plays a first visit in Chromium, and writes the files in `profiles`.
pub(crate) fn record(project: &Project) -> Result<()> {
    let folder = project.work("recording-dist");
    dist::build(project, Profile::Recording, &folder)?;
    let mut visits = Command::new("node");
    visits.arg(project.root().join("crates/xtask/src/first_visits.mjs")).arg(&folder).env("CHROME", chromium::provide(project)?);
    let names: BTreeMap<String, Vec<String>> = serde_json::from_str(&command::output(&mut visits)?).context("the visits failed")?;
    files::write(&path(project, COMPILER), &format!("{}\n", wasm_std::compiler_version(project)?))?;
    for (module, uncalled) in names {
        println!("{module}: {} functions can wait", uncalled.len());
        let hashes: String = uncalled.iter().filter_map(|name| name.strip_prefix(CALLED)).map(|hash| format!("{hash}\n")).collect();
        files::write(&path(project, &module), &hashes)?;
    }
    Ok(())
}

/// Another compiler inlines other functions, so a first visit may have to wait for the second part.
pub(crate) fn is_from_this_compiler(project: &Project) -> Result<bool> {
    Ok(files::read(&path(project, COMPILER))?.trim_end() == wasm_std::compiler_version(project)?)
}

pub(crate) fn path(project: &Project, module: &str) -> PathBuf {
    project.root().join("crates/xtask/profiles").join(format!("{module}.txt"))
}

/// Returns whether the function of this name can wait, according to the text of a profile.
pub(crate) fn can_wait(profile: &str) -> impl Fn(&str) -> bool {
    let hashes: HashSet<String> = profile.lines().map(str::to_owned).collect();
    move |name| {
        let name = demangle(name);
        hashes.contains(&hash(&name)) && !CALLED_BY_CHANCE.iter().any(|part| name.contains(part))
    }
}

/// Makes each function note in an exported global that it was called. Functions with equal names share one.
pub(crate) fn add_notes(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut module = Module::from_buffer(wasm)?;
    let functions: Vec<_> = module.funcs.iter_local().map(|(id, _)| id).collect();
    let mut notes = BTreeMap::new();
    for id in functions {
        let hash = hash(&demangle(module.funcs.get(id).name.as_deref().unwrap_or_default()));
        let global = *notes.entry(hash).or_insert_with_key(|hash| {
            let global = module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
            module.exports.add(&format!("{CALLED}{hash}"), global);
            global
        });
        let mut body = module.funcs.get_mut(id).kind.unwrap_local_mut().builder_mut().func_body();
        body.instr_at(0, Const { value: Value::I32(1) }).instr_at(1, GlobalSet { global });
    }
    Ok(module.emit_wasm())
}

/// Returns the readable name, which is the same for each compilation.
pub(crate) fn demangle(name: &str) -> String {
    format!("{:#}", rustc_demangle::demangle(name))
}

fn hash(name: &str) -> String {
    let mut hasher = FnvHasher::default();
    hasher.write(name.as_bytes());
    format!("{:08x}", hasher.finish() >> 32)
}
