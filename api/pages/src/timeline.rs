//! A small picture of a child's life so far: the legal status above, and the placements below.

use serde::{Deserialize, Serialize};

/// The width of a whole picture, in the unit of its spans.
pub const WHOLE: u16 = 1_000;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Timeline {
    /// A description of the picture, for readers who cannot see it.
    pub text: String,
    /// A later span covers an earlier one.
    pub spans: Vec<Span>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Span {
    pub kind: SpanKind,
    pub from: u16,
    pub to: u16,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::EnumIter)]
#[serde(rename_all = "camelCase")]
pub enum SpanKind {
    NotInCare,
    InCare,
    Section20,
    Proceedings,
    CareOrder,
    PlacementOrder,
    Placement,
    PermanentHome,
}

impl SpanKind {
    /// The share of the picture's height for this kind of span, so that kinds can be told apart without colour.
    pub(crate) const fn thickness(self) -> f32 {
        match self {
            Self::NotInCare => 0.04,
            Self::Placement => 0.1,
            Self::InCare => 0.14,
            Self::Section20 => 0.26,
            Self::PermanentHome => 0.28,
            Self::Proceedings => 0.38,
            Self::CareOrder => 0.51,
            Self::PlacementOrder => 0.64,
        }
    }

    /// The name of this kind of span in the key, and its colour. Each colour has a contrast of at least 3:1 with white.
    pub(crate) const fn look(self) -> (&'static str, [u8; 3]) {
        match self {
            Self::NotInCare => ("Not in care", [0x8a, 0x8a, 0x8a]),
            Self::InCare => ("In care", [0x3d, 0x8f, 0xc4]),
            Self::Section20 => ("Section 20", [0xa0, 0x7c, 0x00]),
            Self::Proceedings => ("Interim order", [0xd5, 0x5e, 0x00]),
            Self::CareOrder => ("Care order", [0x2b, 0x5c, 0x8a]),
            Self::PlacementOrder => ("Placement order", [0xb0, 0x4f, 0x86]),
            Self::Placement => ("Below: placement", [0x77, 0x77, 0x77]),
            Self::PermanentHome => {
                ("Below: long-term, adoptive or with parents", [0x00, 0x9e, 0x73])
            }
        }
    }
}

impl Span {
    /// The span's left edge, top, width and height in a picture of this size. A gap between placements shows each move.
    pub(crate) fn area(self, width: f32, height: f32) -> [f32; 4] {
        let unit = width / f32::from(WHOLE);
        let (left, length) = (self.from, self.to.saturating_sub(self.from));
        let (left, length, gap) = (f32::from(left) * unit, f32::from(length) * unit, width / 160.0);
        let thickness = height * self.kind.thickness();
        match self.kind {
            SpanKind::Placement | SpanKind::PermanentHome => {
                [left, height * 0.72, (length - gap).max(gap / 2.0), thickness]
            }
            _ => [left, height * 0.64 - thickness, length, thickness],
        }
    }
}
