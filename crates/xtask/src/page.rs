//! Fills the HTML pages in the root of the repository: replaces a marker with the tags that load the bundles. Pages with bundles of their own
//! name them instead: `asset:embed.js`.
//!
//! There are no inline scripts, so that the Content-Security-Policy can forbid them. URLs are relative, so that the page works in any
//! folder of a host.

use anyhow::{Context, Result, bail};

use crate::bundle::{BOOT, Bundle, STYLE, WASM};

/// Replaced by the tags, inside `<head>`.
const MARKER: &str = "<!-- assets -->";
/// Replaced by the pictures of the first screen.
pub(crate) const STILL: &str = "<!-- still -->";
/// Precedes the name of a bundle as in the sources.
const ASSET: &str = "asset:";

pub(crate) fn fill(shell: &str, bundle: &Bundle) -> Result<String> {
    if !shell.contains(ASSET) {
        return add_tags(shell, bundle);
    }
    let mut parts = shell.split(ASSET);
    let mut page = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_once('"').context("the name of a bundle ends with a quote")?;
        page += bundle.assets.get(name).with_context(|| format!("there is no bundle {name}"))?;
        page += "\"";
        page += rest;
    }
    Ok(page)
}

/// Adds the style sheet, preloads, asset names and start-up script to a page.
fn add_tags(shell: &str, bundle: &Bundle) -> Result<String> {
    let assets = &bundle.assets;
    if shell.matches(MARKER).count() != 1 {
        bail!("a page's <head> must hold `{MARKER}` once");
    }
    let boot = assets.get(BOOT).with_context(|| format!("web/js/{BOOT} starts the page, and is not there"))?;
    let mut tags = Vec::new();
    if let Some(style) = assets.get(STYLE) {
        tags.push(format!(r#"<link rel="stylesheet" href="{style}">"#));
    }
    if let Some(wasm) = assets.get(WASM) {
        // Otherwise the browser would request the module only after running the script that loads it.
        tags.push(format!(r#"<link rel="preload" href="{wasm}" as="fetch" type="application/wasm" crossorigin>"#));
    }
    for chunk in &bundle.boot_chunks {
        tags.push(format!(r#"<link rel="modulepreload" href="{chunk}">"#));
    }
    let names = serde_json::to_string(assets).context("asset names are plain text")?;
    tags.push(format!(r#"<script type="application/json" id="assets">{names}</script>"#));
    // The script chooses the theme and the layout, so nothing is painted before it has run.
    tags.push(format!(r#"<script type="module" src="{boot}" blocking="render"></script>"#));
    Ok(shell.replace(MARKER, &tags.join("\n    ")))
}

/// Returns the Content-Security-Policy in the page's `<meta>` tag.
pub(crate) fn content_security_policy(html: &str) -> Option<&str> {
    let (_, rest) = html.split_once(r#"http-equiv="Content-Security-Policy""#)?;
    let (_, rest) = rest.split_once("content=\"")?;
    rest.split_once('"').map(|(policy, _)| policy)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bundle() -> Bundle {
        let assets = [(BOOT, "boot-1.js"), (STYLE, "style-2.css"), (WASM, "r-3.wasm")];
        let assets = assets.map(|(name, hashed)| (name.to_owned(), hashed.to_owned())).into();
        Bundle { assets, boot_chunks: vec!["chunk-4.js".to_owned()] }
    }

    #[test]
    fn the_marker_is_replaced_by_the_tags() {
        let page = fill("<head><!-- assets --></head>", &bundle()).expect("the shell has a marker");
        assert!(page.contains(r#"<link rel="stylesheet" href="style-2.css">"#), "{page}");
        assert!(page.contains(r#"<script type="module" src="boot-1.js" blocking="render"></script>"#), "{page}");
        assert!(page.contains(r#"<link rel="modulepreload" href="chunk-4.js">"#), "{page}");
        assert!(page.contains(r#"id="assets">{"boot.js":"boot-1.js","#), "{page}");
        assert!(!page.contains(MARKER));
    }

    #[test]
    fn bundles_are_found_by_their_name() {
        let page = fill(r#"<link href="asset:style.css"><script src="asset:boot.js">"#, &bundle()).expect("both bundles exist");
        assert_eq!(page, r#"<link href="style-2.css"><script src="boot-1.js">"#);
        assert!(fill(r#"<script src="asset:other.js">"#, &bundle()).is_err());
    }

    #[test]
    fn a_shell_without_marker_is_refused() {
        assert!(fill("<head></head>", &bundle()).is_err());
    }

    #[test]
    fn the_policy_is_read_from_the_page() {
        let html = r#"<meta http-equiv="Content-Security-Policy" content="default-src 'self'">"#;
        assert_eq!(content_security_policy(html), Some("default-src 'self'"));
        assert_eq!(content_security_policy("<html>"), None);
    }
}
