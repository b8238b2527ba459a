//! A small picture of a child's life so far: the legal status above, and the placements below.

use serde::{Deserialize, Serialize};

/// The width of a whole picture, in the unit of its spans.
pub const WHOLE: u16 = 1_000;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Timeline {
    /// What it shows, for readers who cannot see it.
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
    /// Its name in the key, and its colour. The colours differ for colour-blind readers too.
    pub(crate) const fn look(self) -> (&'static str, [u8; 3]) {
        match self {
            Self::NotInCare => ("Not in care", [0xe6, 0xe6, 0xe6]),
            Self::InCare => ("In care", [0x9e, 0xc9, 0xe8]),
            Self::Section20 => ("Section 20", [0xf0, 0xc8, 0x30]),
            Self::Proceedings => ("Interim order", [0xd5, 0x5e, 0x00]),
            Self::CareOrder => ("Care order", [0x2b, 0x5c, 0x8a]),
            Self::PlacementOrder => ("Placement order", [0xcc, 0x79, 0xa7]),
            Self::Placement => ("Placement", [0x77, 0x77, 0x77]),
            Self::PermanentHome => ("Long-term, adoptive or with parents", [0x00, 0x9e, 0x73]),
        }
    }
}

impl Span {
    /// Its left edge, top, width and height in a picture of this size. A gap between placements shows each move.
    pub(crate) fn area(self, width: f32, height: f32) -> [f32; 4] {
        let unit = width / f32::from(WHOLE);
        let (left, length) = (self.from, self.to.saturating_sub(self.from));
        let (left, length, gap) = (f32::from(left) * unit, f32::from(length) * unit, width / 160.0);
        match self.kind {
            SpanKind::Placement | SpanKind::PermanentHome => {
                [left, height * 0.65, (length - gap).max(gap / 2.0), height * 0.35]
            }
            _ => [left, 0.0, length, height * 0.55],
        }
    }
}
