//! `rollscope hash`: prints the label pod-template-hash, or the text that is hashed.

use crate::input::{print, read};
use rollscope_api::release::Release;
use rollscope_manifest::lint::{dump_template_in, hash_template_in};
use std::path::Path;
use std::process::ExitCode;

/// Prints the hash of the first Pod template in a file, or with `dump` the text that is hashed.
pub(crate) fn hash(file: &Path, collision_count: Option<i32>, dump: bool, release: Release) -> Result<ExitCode, String> {
    let source = read(file)?;
    let text = source.manifest();
    match if dump { dump_template_in(release, text) } else { hash_template_in(release, text, collision_count) } {
        Ok(answer) => print(&format!("{answer}\n")).map(|()| ExitCode::SUCCESS),
        Err(message) => {
            source.refuse_manifest(&message);
            Ok(ExitCode::FAILURE)
        }
    }
}
