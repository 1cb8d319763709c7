//! Merges modules that the splitter has written. They import nothing but the memory, the table and the stack pointer of
//! the main module, export nothing, and call each other through the table. So only their functions and types need new
//! indices.

use std::convert::Infallible;
use std::mem::discriminant;

use anyhow::{Result, bail, ensure};
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, DataSection, ElementSection, FunctionSection, ImportSection, Module, NameMap, NameSection,
    TypeSection,
};
use wasmparser::{Import, KnownCustom, Name, NameSectionReader, Parser, Payload, TypeRef};

/// The numbers of functions and types in the earlier modules.
struct Offsets {
    functions: u32,
    types: u32,
}

impl Reencode for Offsets {
    type Error = Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.functions + index)
    }

    fn type_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.types + index)
    }
}

#[derive(Default)]
struct Merged<'a> {
    types: TypeSection,
    imported: Vec<Import<'a>>,
    imports: ImportSection,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
    names: NameMap,
}

impl<'a> Merged<'a> {
    fn add(&mut self, module: &'a [u8]) -> Result<()> {
        let mut offsets = Offsets { functions: self.functions.len(), types: self.types.len() };
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(types) => offsets.parse_type_section(&mut self.types, types)?,
                Payload::ImportSection(imports) => {
                    imports.into_imports().try_for_each(|import| self.import(import?, &mut offsets))?;
                }
                Payload::FunctionSection(all) => offsets.parse_function_section(&mut self.functions, all)?,
                Payload::ElementSection(all) => offsets.parse_element_section(&mut self.elements, all)?,
                Payload::CodeSectionEntry(body) if offsets.types == 0 => _ = self.code.raw(body.as_bytes()),
                Payload::CodeSectionEntry(body) => offsets.parse_function_body(&mut self.code, body)?,
                Payload::DataSection(data) => offsets.parse_data_section(&mut self.data, data)?,
                Payload::CustomSection(custom) => {
                    if let KnownCustom::Name(names) = custom.as_known() {
                        self.name(names, &offsets)?;
                    }
                }
                Payload::Version { .. } | Payload::End(_) => {}
                Payload::CodeSectionStart { .. } | Payload::DataCountSection { .. } => {}
                // An empty section has only its count.
                other if other.as_section().is_some_and(|(_, range)| range.end - range.start == 1) => {}
                other => bail!("cannot merge a part that has {other:?}"),
            }
        }
        Ok(())
    }

    /// There is one import of each kind, so its index is 0 in all modules.
    fn import(&mut self, import: Import<'a>, offsets: &mut Offsets) -> Result<()> {
        let known = self.imported.iter().find(|known| discriminant(&known.ty) == discriminant(&import.ty));
        ensure!(
            !matches!(import.ty, TypeRef::Func(_)) && known.is_none_or(|known| known.name == import.name),
            "cannot merge a part that imports {}",
            import.name
        );
        if known.is_none() {
            self.imports.import(import.module, import.name, offsets.entity_type(import.ty)?);
            self.imported.push(import);
        }
        Ok(())
    }

    /// Keeps the names of the functions, for stack traces and for wasm-opt, which orders the functions by them.
    fn name(&mut self, names: NameSectionReader<'_>, offsets: &Offsets) -> Result<()> {
        for kind in names {
            let Name::Function(functions) = kind? else { continue };
            for function in functions {
                let function = function?;
                self.names.append(offsets.functions + function.index, &crate::sortable_name(function.name));
            }
        }
        Ok(())
    }
}

/// Merges modules. The code of the first one is only copied, so it should be the largest.
pub fn merge(modules: &[Vec<u8>]) -> Result<Vec<u8>> {
    let mut merged = Merged::default();
    modules.iter().try_for_each(|module| merged.add(module))?;
    let (mut module, mut names) = (Module::new(), NameSection::new());
    names.functions(&merged.names);
    module.section(&merged.types).section(&merged.imports).section(&merged.functions);
    module.section(&merged.elements).section(&merged.code).section(&merged.data).section(&names);
    Ok(module.finish())
}

/// The bytes of code and data in a module.
pub fn size(module: &[u8]) -> Result<u64> {
    let mut bytes = 0;
    for payload in Parser::new(0).parse_all(module) {
        let range = match payload? {
            Payload::CodeSectionStart { range, .. } => range,
            Payload::DataSection(data) => data.range(),
            _ => continue,
        };
        bytes += range.end - range.start;
    }
    Ok(bytes)
}
