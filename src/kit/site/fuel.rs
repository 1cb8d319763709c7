//! Instruments the playground's wasm so that infinite loops trap.
//!
//! A page's main thread cannot be interrupted. Instead, every loop iteration decrements the global `fuel` and traps
//! if it reaches 0. The guard refills the fuel before each step of a node. At other times, the fuel is negative and
//! never runs out.

use anyhow::{Context, Result, ensure};
use walrus::ir::{BinaryOp, InstrSeqId, Loop, UnaryOp, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, Function, FunctionKind, GlobalId, LocalFunction, Module, ValType};

const STRIPPED_SYMBOLS_ERROR: &str =
    "The wasm module has no symbol names. Remove `strip` from the profile in Cargo.toml.";

/// Adds the `fuel` global and the loop checks. Exports the fuel and the stack pointer, which must be restored after
/// a trap.
pub(super) fn instrument_module(module: &mut Module) -> Result<()> {
    let stack = module.globals.iter().find(|global| global.name.as_deref() == Some("__stack_pointer"));
    module.exports.add("stack", stack.context(STRIPPED_SYMBOLS_ERROR)?.id());
    let fuel = module.globals.add_local(ValType::I64, true, false, ConstExpr::Value(Value::I64(-1)));
    module.exports.add("fuel", fuel);
    // A trap inside the allocator would corrupt the heap.
    let allocates =
        |function: &Function| function.name.as_ref().is_some_and(|name| name.contains("dlmalloc"));
    ensure!(module.funcs.iter().any(allocates), "The playground requires Rust's default allocator.");
    for function in module.funcs.iter_mut().filter(|function| !allocates(function)) {
        if let FunctionKind::Local(code) = &mut function.kind {
            insert_fuel_checks(code, fuel);
        }
        // Remove function names, because they make up a large part of the download.
        function.name = None;
    }
    Ok(())
}

fn insert_fuel_checks(code: &mut LocalFunction, fuel: GlobalId) {
    let mut loops = LoopBodies(Vec::new());
    dfs_in_order(&mut loops, code, code.entry_block());
    for body in loops.0 {
        code.builder_mut().instr_seq(body).block_at(0, None, |first| {
            first.global_get(fuel).i64_const(1).binop(BinaryOp::I64Sub).global_set(fuel);
            first.global_get(fuel).unop(UnaryOp::I64Eqz).if_else(
                None,
                |empty| _ = empty.unreachable(),
                |_| {},
            );
        });
    }
}

/// The bodies of a function's loops.
struct LoopBodies(Vec<InstrSeqId>);

impl Visitor<'_> for LoopBodies {
    fn visit_loop(&mut self, found: &Loop) {
        self.0.push(found.seq);
    }
}
