//! Copies objects from one PDF file into a pack, with all objects that they refer to, and gives them new object numbers.

use std::collections::HashMap;
use std::io::{self, Write};

use lopdf::xref::XrefEntry;
use lopdf::{Dictionary, Document, Object, ObjectId, Writer};

/// Types of objects that are never copied: they are attachments, or lead to the whole of their file.
const LEFT_OUT: [&[u8]; 7] =
    [b"EmbeddedFile", b"Filespec", b"Action", b"Annot", b"Catalog", b"Pages", b"StructElem"];

/// Members of a stream that name other files, or hold data that is not shown.
const NOT_OF_STREAMS: [&[u8]; 6] = [b"F", b"AF", b"Ref", b"OPI", b"Metadata", b"PieceInfo"];

pub(super) struct Copier<'a> {
    out: &'a mut dyn Write,
    written: u64,
    pub(super) places: Vec<(u32, u64)>,
    pub(super) next: u32,
    /// Maps the id of an object in the source file to its number in the pack.
    pub(super) numbers: HashMap<ObjectId, u32>,
    waiting: Vec<(ObjectId, u32)>,
    /// Whether an object that is needed could not be read.
    pub(super) has_gaps: bool,
}

pub(super) fn reference(number: u32) -> Object {
    Object::Reference((number, 0))
}

impl<'a> Copier<'a> {
    pub(super) fn new(out: &'a mut dyn Write, first: u32) -> Self {
        let (places, numbers, waiting) = (Vec::new(), HashMap::new(), Vec::new());
        Self { out, written: 0, places, next: first, numbers, waiting, has_gaps: false }
    }

    pub(super) fn reserve(&mut self) -> u32 {
        self.next += 1;
        self.next - 1
    }

    /// The number in the pack of an object of the source file. [`Self::copy_waiting`] writes the object later.
    pub(super) fn number_of(&mut self, id: ObjectId) -> u32 {
        if let Some(number) = self.numbers.get(&id) {
            return *number;
        }
        let number = self.reserve();
        self.numbers.insert(id, number);
        self.waiting.push((id, number));
        number
    }

    /// Changes the references of an object of the file to those of the pack.
    pub(super) fn renumber(&mut self, object: &mut Object) {
        match object {
            Object::Reference(id) => *id = (self.number_of(*id), 0),
            Object::Real(value) if !value.is_finite() => *value = 0.0,
            Object::Array(items) => items.iter_mut().for_each(|item| self.renumber(item)),
            Object::Dictionary(members) if is_left_out(members) => *object = Object::Null,
            Object::Stream(stream) if is_left_out(&stream.dict) => *object = Object::Null,
            Object::Dictionary(members) => self.renumber_members(members),
            Object::Stream(stream) => {
                for name in NOT_OF_STREAMS {
                    stream.dict.remove(name);
                }
                stream.dict.set("Length", i64::try_from(stream.content.len()).unwrap_or(0));
                self.renumber_members(&mut stream.dict);
            }
            _ => {}
        }
    }

    pub(super) fn renumber_members(&mut self, members: &mut Dictionary) {
        members.iter_mut().for_each(|(_, value)| self.renumber(value));
    }

    pub(super) fn copy_waiting(&mut self, file: &mut Document) -> io::Result<()> {
        while let Some((id, number)) = self.waiting.pop() {
            let found = file.objects.remove(&id);
            // A valid PDF file may refer to an object that it does not have, which then means null.
            let is_listed = matches!(
                file.reference_table.entries.get(&id.0),
                Some(XrefEntry::Normal { offset: 1.., .. } | XrefEntry::Compressed { .. })
            );
            self.has_gaps |= found.is_none() && (is_listed || file.xref_recovery.is_some());
            let mut object = found.unwrap_or(Object::Null);
            self.renumber(&mut object);
            self.put(number, object)?;
        }
        Ok(())
    }

    /// Writes an object whose references are those of the pack.
    pub(super) fn put(&mut self, number: u32, object: impl Into<Object>) -> io::Result<()> {
        self.places.push((number, self.written));
        writeln!(self, "{number} 0 obj")?;
        Writer::write_object(self, &object.into())?;
        self.write_all(b"\nendobj\n")
    }
}

impl Write for Copier<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let count = self.out.write(bytes)?;
        self.written += u64::try_from(count).map_err(io::Error::other)?;
        Ok(count)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

/// Whether an object must not be copied. The file's real pages are numbered in advance, so any other page object is left out too.
fn is_left_out(members: &Dictionary) -> bool {
    let name = |key: &[u8]| members.get(key).and_then(Object::as_name).unwrap_or_default();
    LEFT_OUT.contains(&name(b"Type"))
        || name(b"Type") == b"Page"
        || matches!(name(b"S"), b"JavaScript" | b"Launch")
}
