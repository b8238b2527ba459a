//! The macro that defines a closed list of codes, such as the statuses of a record, as an enum.

/// An enum whose values are codes, each with its meaning, which the API description lists.
macro_rules! codes {
    ($name:ident: $doc:literal; $($variant:ident = $code:literal: $means:literal,)*) => {
        #[doc = $doc]
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
        #[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
        #[cfg_attr(feature = "openapi", schema(description = concat!($doc, $("\n- `", $code, "`: ", $means),*)))]
        #[serde(rename_all = "snake_case")]
        pub enum $name {
            $(#[doc = $means] $variant,)*
        }

        impl $name {
            /// The code, as used in JSON, in paths and in the database.
            pub fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $code,)*
                }
            }

            /// The value with this code.
            pub fn from_code(code: &str) -> Option<Self> {
                match code {
                    $($code => Some(Self::$variant),)*
                    _ => None,
                }
            }
        }
    };
}

pub(crate) use codes;
