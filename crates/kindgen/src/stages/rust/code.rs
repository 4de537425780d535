//! Formats the Rust expressions of the generated constants, breaking those that do not fit on one line.

/// `max_width` of `rustfmt.toml`; with heuristics `Max`, whatever fits it stands on one line.
const WIDTH: usize = 110;

/// An expression.
pub(super) enum Code {
    Atom(String),
    Struct(&'static str, Vec<(&'static str, Code)>),
    Slice(Vec<Code>),
    /// A tuple variant with one value, after the text that opens it, such as `Some(`.
    Wrapped(&'static str, Box<Code>),
}

/// Builds a struct literal. A field without a value copies the field of the same name from `$source`.
macro_rules! literal {
    (@value $source:ident $field:ident) => { $source.$field.code() };
    (@value $source:ident $field:ident $value:expr) => { $value };
    ($source:ident => $name:ident { $($field:ident $(: $value:expr)?),* $(,)? }) => {
        Code::Struct(stringify!($name), vec![$((stringify!($field), literal!(@value $source $field $($value)?))),*])
    };
}
pub(super) use literal;

/// A value of a table that the generated code repeats.
pub(super) trait ToCode: std::fmt::Debug {
    fn code(&self) -> Code {
        Code::Atom(format!("{self:?}"))
    }
}

impl ToCode for bool {}
impl ToCode for i64 {}
impl ToCode for Option<i64> {}
impl ToCode for String {}
impl ToCode for Option<String> {}
impl ToCode for (String, String) {}

impl<T: ToCode> ToCode for Vec<T> {
    fn code(&self) -> Code {
        Code::Slice(self.iter().map(T::code).collect())
    }
}

impl Code {
    pub(super) fn atom(text: impl Into<String>) -> Self {
        Self::Atom(text.into())
    }

    pub(super) fn text(text: &str) -> Self {
        Self::Atom(format!("{text:?}"))
    }

    pub(super) fn option(inner: Option<Self>) -> Self {
        inner.map_or_else(|| Self::atom("None"), |inner| Self::Wrapped("Some(", Box::new(inner)))
    }

    /// The expression after `prefix`, which stands at `indent` spaces; a final `,` or `;` is counted in.
    pub(super) fn after(&self, prefix: &str, indent: usize) -> String {
        let flat = format!("{prefix}{}", self.flat());
        if indent + flat.len() < WIDTH {
            return flat;
        }
        format!("{prefix}{}", self.broken(indent))
    }

    fn flat(&self) -> String {
        match self {
            Self::Atom(text) => text.clone(),
            Self::Struct(name, fields) => {
                let fields: Vec<_> =
                    fields.iter().map(|(field, code)| format!("{field}: {}", code.flat())).collect();
                format!("{name} {{ {} }}", fields.join(", "))
            }
            Self::Slice(items) => {
                format!("&[{}]", items.iter().map(Self::flat).collect::<Vec<_>>().join(", "))
            }
            Self::Wrapped(open, inner) => format!("{open}{})", inner.flat()),
        }
    }

    fn broken(&self, indent: usize) -> String {
        let inner = " ".repeat(indent + 4);
        let close = " ".repeat(indent);
        match self {
            Self::Atom(text) => text.clone(),
            Self::Struct(name, fields) => {
                let line = |(field, code): &(&str, Self)| {
                    format!("{inner}{},\n", code.after(&format!("{field}: "), indent + 4))
                };
                format!("{name} {{\n{}{close}}}", fields.iter().map(line).collect::<String>())
            }
            // A single item shares its brackets' lines.
            Self::Slice(items) if matches!(items.as_slice(), [Self::Struct(..)]) => {
                format!("&[{}]", items.iter().map(|item| item.broken(indent)).collect::<String>())
            }
            Self::Slice(items) => {
                let line = |item: &Self| format!("{inner}{},\n", item.after("", indent + 4));
                format!("&[\n{}{close}]", items.iter().map(line).collect::<String>())
            }
            Self::Wrapped(open, code) => format!("{open}{})", code.broken(indent)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_fits_stands_on_one_line_and_the_rest_is_broken_from_outside_in() {
        let pair = || Code::Struct("Pair", vec![("left", Code::text("l")), ("right", Code::text("r"))]);
        assert_eq!(pair().after("x = ", 0), r#"x = Pair { left: "l", right: "r" }"#);
        let wide = Code::Slice(vec![pair(), pair(), pair(), pair()]);
        let expected = format!("x = &[\n{}]", "    Pair { left: \"l\", right: \"r\" },\n".repeat(4));
        assert_eq!(wide.after("x = ", 0), expected);
    }
}
