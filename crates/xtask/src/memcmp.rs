//! Speeds up `memcmp` in a Wasm module. Rust's version compares one byte at a time, and the names of Pods share long prefixes.
//!
//! Writing our own version in Rust would need `unsafe`.

use anyhow::{Context, Result, bail};
use walrus::ir::{BinaryOp, LoadKind, MemArg};
use walrus::{FunctionKind, Module};

const WORD_BYTES: i32 = 8;

/// Makes `memcmp` begin with this loop. The original code then compares the remaining bytes.
///
/// ```c
/// while (length >= 8 && *(uint64_t*)left == *(uint64_t*)right) { left += 8; right += 8; length -= 8; }
/// ```
pub(crate) fn skip_equal_words(module: &mut Module) -> Result<()> {
    let memory = module.get_memory_id()?;
    let id = module.funcs.by_name("memcmp").context("the module has no memcmp")?;
    let FunctionKind::Local(function) = &mut module.funcs.get_mut(id).kind else { bail!("memcmp is imported") };
    let [left, right, length] = function.args[..] else { bail!("memcmp does not have three parameters") };
    function.builder_mut().func_body().block_at(0, None, |block| {
        let end = block.id();
        block.loop_(None, |body| {
            let start = body.id();
            body.local_get(length).i32_const(WORD_BYTES).binop(BinaryOp::I32LtU).br_if(end);
            for pointer in [left, right] {
                body.local_get(pointer).load(memory, LoadKind::I64 { atomic: false }, MemArg { align: 1, offset: 0 });
            }
            body.binop(BinaryOp::I64Ne).br_if(end);
            for (local, change) in [(left, WORD_BYTES), (right, WORD_BYTES), (length, -WORD_BYTES)] {
                body.local_get(local).i32_const(change).binop(BinaryOp::I32Add).local_set(local);
            }
            body.br(start);
        });
    });
    Ok(())
}
