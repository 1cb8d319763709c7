//! Compiles the prelude and the driver once per process, because parsing them dominates the start of a node.

use rquickjs::loader::{Loader, bundle::Bundle};
use rquickjs::{Context, Ctx, Function, Module, Result, Runtime, WriteOptions};
use std::sync::{Mutex, PoisonError};

/// No script can import this module, because QuickJS removes `./` from the names of imports.
const MODULE_NAME: &str = "./sandbox";

type CompiledModule = Bundle<&'static [(&'static str, &'static [u8])]>;

/// The compiled expressions with their source. They are never freed, so this must not hold users' scripts.
static COMPILED: Mutex<Vec<(String, CompiledModule)>> = Mutex::new(Vec::new());

/// Evaluates one of our own function expressions. It becomes a module, because rquickjs only loads modules from
/// bytecode.
pub(super) fn evaluate_function<'js>(ctx: &Ctx<'js>, expression: &str) -> Result<Function<'js>> {
    let (module, _) = compile(expression)?.load(ctx, MODULE_NAME, None)?.eval()?;
    module.get("default")
}

fn compile(expression: &str) -> Result<CompiledModule> {
    let mut compiled = COMPILED.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, module)) = compiled.iter().find(|(source, _)| source == expression) {
        return Ok(*module);
    }
    // A separate runtime keeps the memory usage of the first node equal to that of the others.
    let bytecode = Context::full(&Runtime::new()?)?.with(|ctx| {
        Module::declare(ctx, MODULE_NAME, format!("export default {expression}"))?
            .write(WriteOptions::default())
    })?;
    let module = Bundle(&*vec![(MODULE_NAME, &*bytecode.leak())].leak());
    compiled.push((expression.to_owned(), module));
    Ok(module)
}
