//! `kubectl rollout`. Each subcommand has its file; `pause`, `resume` and `restart` are in `change.rs`. Models
//! k8s.io/kubectl/pkg/cmd/rollout.

mod change;
mod history;
mod status;
mod undo;

pub(crate) use change::{pause, restart, resume};
pub(crate) use history::history;
pub(crate) use status::{StatusWait, status};
pub(crate) use undo::undo;

use crate::context::Context;
use crate::error::CommandError;
use crate::find::{self, Found, Query};
use crate::flags::{Call, Flag, FlagType, flag, short};

pub(crate) const STATUS_FLAGS: &[Flag] =
    &[short("watch", 'w', FlagType::Bool), flag("revision", FlagType::Int(64)), flag("timeout", FlagType::Duration)];
pub(crate) const HISTORY_FLAGS: &[Flag] = &[flag("revision", FlagType::Int(64))];
pub(crate) const UNDO_FLAGS: &[Flag] = &[flag("to-revision", FlagType::Int(64))];

/// Looks up the objects that a subcommand names. Those of a manifest are read from the server.
fn objects(context: &Context<'_>, call: &Call) -> Result<Found, CommandError> {
    if call.args.is_empty() && !call.has("filename") {
        return Err(CommandError::new("required resource not specified").hint(format!("{} deployment/NAME", call.path)));
    }
    let mut found = find::find(context, call, Query { args: &call.args, type_means_all: true, ..Query::default() })?;
    for info in found.infos.iter_mut().filter(|info| info.is_from_manifest()) {
        match info.read(context) {
            Ok(object) => info.object = object,
            Err(error) => found.errors.push(error),
        }
    }
    Ok(found)
}
