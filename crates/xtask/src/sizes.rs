//! Prints how much a visitor downloads, and which crates the code of the Wasm module comes from.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use wasmparser::{KnownCustom, Name, Parser, Payload, TypeRef};

use crate::bundle;
use crate::dist;
use crate::files;
use crate::page_build::test_dist;
use crate::project::Project;
use crate::wasm::{self, Profile};
use crate::wasm_std;

/// The most that the files loaded at once may take with brotli, in bytes. Whoever adds a feature may raise it, and says by how much.
const BUDGET: u64 = 1_805_000;
/// The same for a figure in another page.
const EMBED_BUDGET: u64 = 1_115_000;
/// The budgets are for a standard library that is optimised for size, as in releases. That of the toolchain's target adds about 40 kB.
const TARGET_ALLOWANCE: u64 = 50_000;

pub(crate) fn run(project: &Project) -> Result<()> {
    let dist = test_dist(project);
    dist::build(project, Profile::Release, &dist)?;
    print_files(&dist)?;
    print_crates(&wasm::compile(project, wasm::PAGE, Profile::Release)?)
}

/// Prints the size of each published file in bytes, raw and compressed, and of those that are loaded before the editor and the chart.
pub(crate) fn print_files(dist: &Path) -> Result<()> {
    println!("{:<40} {:>10} {:>10} {:>10}", "file", "raw", "gzip", "brotli");
    let mut names = files::names(dist)?;
    names.retain(|name| !is_compressed(name));
    for name in &names {
        print_row(name, sizes(&dist.join(name))?);
    }
    print_row("total", total(&names.iter().map(|name| dist.join(name)).collect::<Vec<_>>())?);
    print_row("loaded at once", total(&loaded_at_once(dist)?)?);
    print_row("loaded by figures in other pages", total(&embed_files(dist)?)?);
    println!("in {}", dist.display());
    Ok(())
}

/// Fails if the files that are loaded at once are too large.
pub(crate) fn check_budget(dist: &Path) -> Result<()> {
    let parts = [("loaded at once", loaded_at_once(dist)?, BUDGET), ("loaded by figures in other pages", embed_files(dist)?, EMBED_BUDGET)];
    let allowance = if wasm_std::is_installed() { TARGET_ALLOWANCE } else { 0 };
    if allowance > 0 {
        println!("  This build has the toolchain's standard library, so each budget is {} bytes larger.", grouped(allowance));
    }
    for (name, files, budget) in parts {
        let budget = budget + allowance;
        let [_, _, brotli] = total(&files)?;
        println!("  The files {name} have {} bytes with brotli; the budget is {}.", grouped(brotli), grouped(budget));
        ensure!(brotli <= budget, "that exceeds the budget: see `cargo xtask sizes`, and `BUDGET` in crates/xtask/src/sizes.rs");
    }
    Ok(())
}

fn is_compressed(name: &str) -> bool {
    name.ends_with(".br") || name.ends_with(".gz")
}

/// Returns `embed.html`, the files that it loads at once, and the script that creates frames with it.
fn embed_files(dist: &Path) -> Result<Vec<PathBuf>> {
    let mut paths = files::list(dist)?;
    paths.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        (name.contains("embed") || name == bundle::ELEMENT) && !is_compressed(&name)
    });
    Ok(paths)
}

/// Returns `index.html` and the files that it names. Others are loaded later, such as the editor.
fn loaded_at_once(dist: &Path) -> Result<Vec<PathBuf>> {
    let index = dist.join("index.html");
    let html = files::read(&index)?;
    let values = ["href=\"", "src=\""].into_iter().flat_map(|attribute| html.split(attribute).skip(1));
    let named = values.filter_map(|rest| rest.split('"').next()).filter(|name| !name.starts_with('#')).map(|name| dist.join(name));
    Ok([index].into_iter().chain(named).collect())
}

fn total(paths: &[PathBuf]) -> Result<[u64; 3]> {
    let mut totals = [0; 3];
    for path in paths {
        for (total, size) in totals.iter_mut().zip(sizes(path)?) {
            *total += size;
        }
    }
    Ok(totals)
}

/// Prints how much code of a Wasm module with function names comes from each crate. Generic code counts for the crate that defines it.
pub(crate) fn print_crates(module: &Path) -> Result<()> {
    let bytes = fs::read(module).with_context(|| format!("cannot read {}", module.display()))?;
    let mut crates: Vec<_> = code_by_crate(&bytes)?.into_iter().collect();
    crates.sort_by_key(|(_, code)| std::cmp::Reverse(code.bytes));
    println!("{:<40} {:>10} {:>10}", "crate, before wasm-opt", "functions", "bytes");
    for (name, code) in crates {
        println!("{name:<40} {:>10} {:>10}", grouped(code.functions), grouped(code.bytes));
    }
    Ok(())
}

#[derive(Debug, Default, PartialEq, Eq)]
struct Code {
    functions: u64,
    bytes: u64,
}

fn code_by_crate(module: &[u8]) -> Result<BTreeMap<String, Code>> {
    let (mut imported, mut bodies, mut names) = (0, Vec::new(), BTreeMap::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.range().len() as u64),
            Payload::CustomSection(section) => {
                let KnownCustom::Name(section) = section.as_known() else { continue };
                for subsection in section {
                    let Name::Function(functions) = subsection? else { continue };
                    for function in functions {
                        let function = function?;
                        names.insert(function.index, function.name);
                    }
                }
            }
            _ => {}
        }
    }
    let mut crates: BTreeMap<String, Code> = BTreeMap::new();
    for (index, bytes) in (imported..).zip(bodies) {
        let name = names.get(&index).map_or_else(|| "unknown".to_owned(), |name| crate_of(name));
        let code = crates.entry(name).or_default();
        code.functions += 1;
        code.bytes += bytes;
    }
    Ok(crates)
}

/// Returns the first crate in the name of a function: `alloc` for `<alloc::vec::Vec<T> as core::clone::Clone>::clone`.
fn crate_of(function: &str) -> String {
    let name = format!("{:#}", rustc_demangle::demangle(function));
    let path = name.split("::").next().unwrap_or_default();
    let start = path.rfind(|c: char| !c.is_alphanumeric() && c != '_').map_or(0, |index| index + 1);
    if name.contains("::") && start < path.len() { path[start..].to_owned() } else { "other".to_owned() }
}

/// Returns the raw, gzip and brotli sizes. Files that are not compressed count with their raw size.
fn sizes(path: &Path) -> Result<[u64; 3]> {
    let raw = size(path)?;
    let compressed = |extension: &str| {
        let mut name = path.as_os_str().to_owned();
        name.push(extension);
        size(Path::new(&name)).unwrap_or(raw)
    };
    Ok([raw, compressed(".gz"), compressed(".br")])
}

fn size(path: &Path) -> Result<u64> {
    Ok(fs::metadata(path).with_context(|| format!("cannot read {}", path.display()))?.len())
}

fn print_row(name: &str, [raw, gzip, brotli]: [u64; 3]) {
    println!("{name:<40} {:>10} {:>10} {:>10}", grouped(raw), grouped(gzip), grouped(brotli));
}

/// Formats 1234567 as 1,234,567.
fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.char_indices() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn functions_belong_to_the_first_crate_in_their_name() {
        let cases = [
            ("_ZN13rollscope_api4yaml7scanner7Scanner10peek_token17h2897aecca6e1b7d9E", "rollscope_api"),
            ("_ZN67_$LT$alloc..vec..Vec$LT$T$C$A$GT$$u20$as$u20$core..clone..Clone$GT$5clone17h4a0a489bdcb28f8dE", "alloc"),
            ("__rust_alloc", "other"),
        ];
        for (function, name) in cases {
            assert_eq!(crate_of(function), name);
        }
    }

    #[test]
    fn thousands_are_grouped() {
        let cases = [(0, "0"), (999, "999"), (1000, "1,000"), (1_234_567, "1,234,567")];
        for (number, text) in cases {
            assert_eq!(grouped(number), text);
        }
    }
}
