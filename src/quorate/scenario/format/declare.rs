//! Macros that declare the JSON format of scenario files. Each declaration generates a reader, a writer and a
//! schema. These are separate functions, so that a binary includes only the ones it calls.
//!
//! `object!` and `variants!` take a Rust value in brackets, and a list of fields. The reader builds that value from
//! the fields; the writer uses it as a pattern to take the value apart. Doc comments become the descriptions in the
//! schema. Fields are read and written in the order of the list, which may contain:
//!
//! | entry | meaning |
//! |---|---|
//! | `name: form;` | a field; it is required unless its [`Form`](super::form::Form) ends in `.or(…)` or `.optional()` |
//! | `name(earlier: Type): form;` | a field whose form depends on an earlier field |
//! | `name { … }` | a field that is an object with these fields |
//! | `..name: Variants;` | the fields of one of these variants |
//! | `let part = …;` | at the end: a part of the value that the reader computes from the fields |
//!
//! These clauses may follow a form, in this order:
//!
//! | clause | meaning |
//! |---|---|
//! | `in part: [Pattern]` | the writer finds the field in this part, and leaves it out if the pattern does not match |
//! | `get expression` | the writer computes the field |
//! | `absent if condition => words` | the reader refuses the field, whatever its value |
//! | `wrong if condition => words` | the reader refuses the value that it has just read |

/// Implements `Form` from `read`, `write` and `schema` functions. `as "name"` makes the form a named definition in
/// the JSON schema, with its doc comment as the description.
macro_rules! forms {
    ($(
        $(#[doc = $doc:literal])+
        $vis:vis struct $form:ident $(($($part:ident: $part_type:ty),+))?: $type:ty $(as $def:literal)? {
            read($place:pat, $reading:pat) => $read:expr;
            write($value:pat, $writing:pat) => $write:expr;
            schema($describing:pat) => $schema:expr;
        }
    )+) => {$(
        $(#[doc = $doc])+
        #[derive(Clone)]
        $vis struct $form $(($(pub $part_type),+))?;

        #[allow(unused_variables, unused_imports, reason = "each function needs only a part of the declaration")]
        impl Form for $form {
            type Value = $type;

            fn read(&self, $place: &JsonCursor<'_>, $reading: &Scenario) -> Result<$type, InputError> {
                $(let Self($($part),+) = self.clone();)?
                $read
            }

            fn write(&self, $value: &$type, $writing: &Scenario) -> Json {
                $(let Self($($part),+) = self.clone();)?
                $write
            }

            #[cfg(not(target_arch = "wasm32"))]
            fn schema(&self, $describing: &Scenario) -> serde_json::Value {
                use {serde_json::json, $crate::scenario::format::schema};
                $(let Self($($part),+) = self.clone();)?
                let (made, doc) = ($schema, concat!($($doc),+));
                $(let made = schema::defined($def, schema::with_description(made, doc));)?
                made
            }
        }
    )+};
}

/// Declares the JSON format of an object. An optional last line `schema(name) => …;` adds cross-field constraints
/// to its schema.
macro_rules! object {
    (
        $(#[doc = $doc:literal])+
        $vis:vis struct $form:ident: $type:ty $(as $def:literal)?, |$fields:ident, $run:ident|
        [$($value:tt)+] => { $($list:tt)+ }
        $(schema($schema:ident) => $amend:expr;)?
    ) => {
        forms! {
            $(#[doc = $doc])+
            $vis struct $form: $type $(as $def)? {
                read(place, $run) => {
                    let $fields = place.read_object(each!(names [] $($list)+))?;
                    each!((read $fields $run) [] $($list)+);
                    Ok($($value)+)
                };
                write($($value)+, $run) => written!($run $($list)+);
                schema($run) => {
                    let made = described!($run $($list)+).schema();
                    $(let mut $schema = made; $amend; let made = $schema;)?
                    made
                };
            }
        }
    };
}

/// Declares the JSON format of an enum, as an object whose first field (the tag) identifies the variant. An
/// optional last line `else Pattern => …;` writes values that have no tag. `said` gives a variant a description for
/// use in sentences.
macro_rules! variants {
    (
        $(#[doc = $doc:literal])+
        $vis:vis struct $form:ident: $type:ty $(as $def:literal)?, |$run:ident|
        $([$($value:tt)+] $(said $said:expr)? => { $(#[doc = $about:literal])+ $tag:ident $($list:tt)+ })+
        $(else $other:pat => $write:expr;)?
    ) => {
        #[allow(dead_code, unused_variables, reason = "not every enum needs all of this")]
        impl $form {
            /// The tags of all variants.
            $vis const TAGS: &[&str] = &[$(stringify!($tag)),+];
            $vis const NAMES: FieldDecl = FieldDecl::OneOf(Self::TAGS, &[$(each!(names [] $(#[doc = $about])+ $tag $($list)+)),+]);

            /// The tag of a value's variant.
            $vis const fn tag(value: &$type) -> &'static str {
                match value { $($($value)+ => stringify!($tag),)+ $($other => "")? }
            }

            /// Returns the description of the variant with this tag, if it has one.
            $vis fn said(tag: &str) -> Option<$crate::model::Text> {
                $($(if tag == stringify!($tag) { return Some($said); })?)+
                None
            }

            $vis fn read_among(fields: &Fields<'_>, $run: &Scenario) -> Result<$type, InputError> {
                match fields.one_of(Self::TAGS)? {
                    $(stringify!($tag) => {
                        each!((read fields $run) [] $(#[doc = $about])+ $tag $($list)+);
                        Ok($($value)+)
                    })+
                    _ => unreachable!("every tag has an arm"),
                }
            }
        }

        forms! {
            $(#[doc = $doc])+
            $vis struct $form: $type $(as $def)? {
                read(place, run) => Self::read_among(&place.read_object(&[Self::NAMES])?, run);
                write(value, $run) => match value {
                    $($($value)+ => written!($run $(#[doc = $about])+ $tag $($list)+),)+
                    $($other => $write)?
                };
                schema($run) => schema::one_of([$(described!($run $(#[doc = $about])+ $tag $($list)+).schema()),+]);
            }
        }
    };
}

/// Declares the top-level fields of a scenario file as `"name" [FLAGS]: form => member of the scenario`. Defaults
/// come from `Scenario::plain`. `equal if` replaces `==` for a field that is only part of its member, and
/// `written if` replaces the comparison with the default. A field that spans several members has
/// `, by getter and setter` instead of `=> member`.
macro_rules! document {
    (|$run:ident| $(
        $(#[doc = $doc:literal])+ $name:literal $([$($mark:ident)+])?: $form:expr $(, by $get:ident and $set:ident)?
        $(=> $member:ident $(, equal if |$a:ident, $b:ident| $equal:expr)? $(, written if $written:expr)?)?;
    )+) => {
        /// The field names in output order. `MARKS` holds the flags of each field.
        const FIELDS: &[&str] = &[$($name),+];
        const MARKS: &[FieldFlags] = &[$(0 $($(| $mark)+)?),+];

        /// Counts the fields that have this flag.
        const fn count(mark: FieldFlags) -> usize {
            0 $($($(+ (mark == $mark) as usize)+)?)+
        }

        /// Returns the names of the fields that have this flag.
        const fn marked<const N: usize>(mark: FieldFlags) -> [&'static str; N] {
            let (mut names, mut found, mut field) = ([""; N], 0, 0);
            while found < N {
                names[found] = FIELDS[field];
                found += (MARKS[field] & mark != 0) as usize;
                field += 1;
            }
            names
        }

        /// Reads the scenario fields of one parsing pass: the ordinary fields (0), the lazily loaded ones (`RARE`),
        /// or those that need the complete scenario (`LAST`). Each pass is compiled without the readers of the
        /// others.
        fn read_stage<const STAGE: FieldFlags>(fields: &Fields<'_>, $run: &mut Scenario) -> Result<(), InputError> {
            $(if const { STAGE == 0 $($(| $mark & (RARE | LAST))+)? } {
                if fields.has($name) {
                    $($run.$member =)? $form.read_field(fields, $name, $run) $(.map(|value| $run.$set(value)))? ?;
                }
            })+
            Ok(())
        }

        /// Resets the fields that have the flag `MARK` to their values in `plain`.
        pub(in crate::scenario) fn reset<const MARK: FieldFlags>($run: &mut Scenario, plain: &Scenario) {
            $(if const { 0 $($(| $mark & MARK)+)? != 0 } {
                $($run.$member = Clone::clone(&plain.$member);)?
                $($run.$set(plain.$get());)?
            })+
        }

        /// Copies the struct member that stores the named field from `other`.
        pub(in crate::scenario) fn copy_field(name: &str, $run: &mut Scenario, other: &Scenario) {
            $(if name == $name {
                $($run.$member = Clone::clone(&other.$member);)?
                $($run.$set(other.$get());)?
            })+
        }

        /// Whether a field differs between two scenarios.
        pub(in crate::scenario) fn differs(name: &str, one: &Scenario, other: &Scenario) -> bool {
            match name {
                $($($name => !$crate::model::declare::first!(
                    $({ let ($a, $b) = (&one.$member, &other.$member); $equal },)? one.$member == other.$member
                ),)?)+
                $($($name => one.$get() != other.$get(),)?)+
                _ => false,
            }
        }

        fn is_written(name: &str, $run: &Scenario, plain: &Scenario) -> bool {
            match name {
                $($($($name => $written,)?)?)+
                _ => differs(name, $run, plain),
            }
        }

        /// Writes a field, even if it has its default.
        pub(in crate::scenario) fn write_field(name: &str, $run: &Scenario) -> Json {
            match name {
                $($name => $form.write(&($($run.$member)? $($run.$get())?), $run),)+
                _ => Json::Leaf(Value::Null),
            }
        }

        #[cfg(not(target_arch = "wasm32"))]
        fn describe_field(name: &str, $run: &Scenario) -> (&'static str, Value) {
            match name {
                $($name => (concat!($($doc),+), $form.schema($run)),)+
                _ => ("", Value::Null),
            }
        }
    };
}

/// Serialises a list of fields as a JSON object.
macro_rules! written {
    ($run:ident $($list:tt)+) => {{
        let mut out = OrderedJsonObject::default();
        each!((write out $run) [] $($list)+);
        Json::from(out)
    }};
}

/// Builds the [schema](super::schema::ObjectSchemaBuilder) of a list of fields.
#[cfg(not(target_arch = "wasm32"))]
macro_rules! described {
    ($run:ident $($list:tt)+) => {{
        let mut shapes = schema::ObjectSchemaBuilder::new();
        each!((describe shapes $run) [] $($list)+);
        shapes
    }};
}

/// Parses a list of field declarations, accumulating them in the brackets, and then invokes `field!` for each.
macro_rules! each {
    ($job:tt [$($done:tt)*] ..$name:ident: $variants:ident; $($rest:tt)*) => {
        each! { $job [$($done)* ($name ..$variants)] $($rest)* }
    };
    ($job:tt [$($done:tt)*] $(#[doc = $doc:literal])+ $name:ident { $($inner:tt)+ } $($rest:tt)*) => {
        each! { $job [$($done)* ($name [$($doc)+] { $($inner)+ })] $($rest)* }
    };
    (
        $job:tt [$($done:tt)*] $(#[doc = $doc:literal])+ $name:ident $(($earlier:ident: $type:ty))?: $form:expr
        $(, in $part:ident: [$pattern:pat])? $(, get $get:expr)?
        $(, absent if $absent:expr => $why:expr)? $(, wrong if $wrong:expr => $expected:expr)?; $($rest:tt)*
    ) => {
        each! { $job [$($done)* (
            $name [$($doc)+] ($form $(, $earlier: $type)?) ($(in $part $pattern)? $(get $get)?)
            ($($absent => $why)?; $($wrong => $expected)?)
        )] $($rest)* }
    };
    (names [$($field:tt)+] $(let $($lets:tt)+)?) => { &[$(field!(name $field)),+] };
    ((read $fields:ident $run:ident) [$($field:tt)+] $(let $($lets:tt)+)?) => {
        $(field!(read $fields $run $field);)+
        $(let $($lets)+)?
    };
    (($job:ident $out:ident $run:ident) [$($field:tt)+] $(let $($lets:tt)+)?) => { $(field!($job $out $run $field);)+ };
}

/// Names, reads, writes or describes a parsed field: variants, a nested object, or a value.
macro_rules! field {
    (name ($name:ident ..$variants:ident)) => { $variants::NAMES };
    (name ($name:ident $($rest:tt)+)) => { FieldDecl::Field(stringify!($name)) };

    (read $fields:ident $run:ident ($name:ident ..$variants:ident)) => {
        let $name = $variants::read_among(&$fields, $run)?;
    };
    (read $fields:ident $run:ident ($name:ident $doc:tt { $($inner:tt)+ })) => {
        let inner = $fields.required(stringify!($name)).read_object(each!(names [] $($inner)+))?;
        each!((read inner $run) [] $($inner)+);
    };
    (read $fields:ident $run:ident (
        $name:ident $doc:tt ($form:expr $(, $earlier:ident: $type:ty)?) $source:tt
        ($($absent:expr => $why:expr)?; $($wrong:expr => $expected:expr)?)
    )) => {
        $(if $absent { $fields.forbid(stringify!($name), $why)?; })?
        let $name = $form.read_field(&$fields, stringify!($name), $run)?;
        $(if $wrong { $fields.forbid(stringify!($name), $expected)?; })?
    };

    (write $out:ident $run:ident ($name:ident ..$variants:ident)) => { $out.append($variants.write($name, $run)) };
    (write $out:ident $run:ident ($name:ident $doc:tt { $($inner:tt)+ })) => {
        $out.put(stringify!($name), written!($run $($inner)+))
    };
    (write $out:ident $run:ident ($name:ident $doc:tt ($form:expr) (in $part:ident $pattern:pat) $checks:tt)) => {
        if let $pattern = $part { $form.put_given(&mut $out, stringify!($name), $name, $run) }
    };
    (write $out:ident $run:ident (
        $name:ident $doc:tt ($form:expr $(, $earlier:ident: $type:ty)?) ($(get $get:expr)?) $checks:tt
    )) => {
        $(let $name = &$get;)?
        $(let $earlier = <$type>::clone($earlier);)?
        $form.write_field(&mut $out, stringify!($name), $name, $run);
    };

    (describe $shapes:ident $run:ident ($name:ident ..$variants:ident)) => { $shapes.merge_alternatives($variants.schema($run)) };
    (describe $shapes:ident $run:ident ($name:ident [$($doc:tt)+] { $($inner:tt)+ })) => {
        $shapes.add(stringify!($name), concat!($($doc),+), described!($run $($inner)+).schema(), true)
    };
    (describe $shapes:ident $run:ident (
        $name:ident [$($doc:tt)+] ($form:expr $(, $earlier:ident: $type:ty)?) $source:tt $checks:tt
    )) => {
        $(let $earlier = <$type>::default();)?
        $shapes.field(stringify!($name), concat!($($doc),+), &$form, $run);
    };
}
