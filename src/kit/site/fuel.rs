//! Makes endless loops in the page's wasm stop.
//!
//! Nothing can interrupt a page's own thread. So every round of every loop takes one from the global `fuel`, and traps
//! when that leaves 0. The guard fills it for each step of a node. At other times it is negative, and never runs out.

use anyhow::{Context, Result, ensure};
use walrus::ir::{BinaryOp, InstrSeqId, Loop, UnaryOp, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, Function, FunctionKind, GlobalId, LocalFunction, Module, ValType};

const STRIPPED: &str = "The wasm module has no symbol names. Remove `strip` from the profile in Cargo.toml.";

/// Adds the fuel, and exports it with the stack pointer, which has to be restored after a trap.
pub(super) fn add(module: &mut Module) -> Result<()> {
    let stack = module.globals.iter().find(|global| global.name.as_deref() == Some("__stack_pointer"));
    module.exports.add("stack", stack.context(STRIPPED)?.id());
    let fuel = module.globals.add_local(ValType::I64, true, false, ConstExpr::Value(Value::I64(-1)));
    module.exports.add("fuel", fuel);
    // A trap inside the allocator would leave the heap broken.
    let allocates =
        |function: &Function| function.name.as_ref().is_some_and(|name| name.contains("dlmalloc"));
    ensure!(module.funcs.iter().any(allocates), "The playground requires Rust's default allocator.");
    for function in module.funcs.iter_mut().filter(|function| !allocates(function)) {
        if let FunctionKind::Local(code) = &mut function.kind {
            burn(code, fuel);
        }
        // Names are a large part of the download.
        function.name = None;
    }
    Ok(())
}

fn burn(code: &mut LocalFunction, fuel: GlobalId) {
    let mut loops = Loops(Vec::new());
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
struct Loops(Vec<InstrSeqId>);

impl Visitor<'_> for Loops {
    fn visit_loop(&mut self, found: &Loop) {
        self.0.push(found.seq);
    }
}
