//! An example route file as in `CONTRIBUTING.md`, without a service. The behaviour shared by all routes is tested with
//! it.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::clearing::Members;
use permanence_http::problem::Problem;
use permanence_http::{
    Accepted, Changes, Clearable, Created, Idempotency, IfMatch, Json, Listing, NoContent, Page,
    Patch, Path, Query, Reply, Routes, Tagged,
};
use uuid::Uuid;

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_notes)
        .add(create_note)
        .add(get_note)
        .add(update_note)
        .add(remove_note)
        .add(count_notes)
        .add(break_down);
}

/// Path of a note.
#[dto(path)]
pub struct NotePath {
    /// Id of the note.
    pub note_id: Uuid,
}

/// Filters for notes.
#[dto(query, paged)]
pub struct ListNotes {
    /// Only notes of these kinds. Repeat the parameter for several.
    #[rule(items(0, 2))]
    pub kind: Vec<NoteKind>,
}

/// Subject of a note.
#[dto(code)]
pub enum NoteKind {
    /// About a visit.
    Visit,
    /// About anything else.
    Other,
}

/// A note to create.
#[dto(input)]
pub struct NoteCreate {
    /// Subject of the note.
    pub kind: NoteKind,
    /// Text of the note.
    #[rule(len(1, 20))]
    #[schema(example = "Seen at home.")]
    pub text: String,
    /// Initials of the author.
    #[rule(pattern = "^[A-Z]{2}$")]
    #[schema(example = "AB")]
    pub mark: Option<String>,
    /// People who were seen.
    #[rule(items(0, 2), nested)]
    pub seen_people: Vec<SeenPerson>,
}

/// A person who was seen.
#[dto(both)]
pub struct SeenPerson {
    /// Age in years.
    #[rule(range(0, 17))]
    pub age: u8,
}

/// Changes to a note.
#[dto(input)]
pub struct NoteUpdate {
    /// Text of the note.
    #[rule(len(1, 20))]
    #[schema(example = "Seen at school.")]
    pub text: Patch<String>,
}

impl Clearable for NoteUpdate {
    const MEMBERS: Members = Members { clearable: &["/text"], ..Members::NONE };
}

/// A note.
#[dto]
pub struct NoteView {
    /// Id.
    pub id: Uuid,
    /// Subject of the note.
    pub kind: NoteKind,
    /// Text of the note; null if it was cleared.
    #[rule(len(1, 20))]
    #[schema(example = "Seen at home.")]
    pub text: Option<String>,
    /// People who were seen.
    #[rule(items(0, 2))]
    pub seen_people: Vec<SeenPerson>,
}

fn note(text: Option<String>) -> NoteView {
    NoteView {
        id: Uuid::nil(),
        kind: NoteKind::Visit,
        text,
        seen_people: vec![SeenPerson { age: 7 }],
    }
}

/// List notes
///
/// Always returns two pages with one note each.
#[op(get "/v1/councils/{council}/notes", tag = "Cases")]
async fn list_notes(
    who: Authz<scope::CasesRead>,
    query: Query<ListNotes>,
    listing: Listing,
) -> Reply<Page<NoteView>> {
    let after: Option<u32> = listing.after(&query.0)?;
    let text = format!("{} {:?}", who.council(), after);
    listing.page([note(Some(text))], after.is_none().then_some(1))
}

/// Create a note
///
/// Returns the submitted note without storing it.
#[op(post "/v1/councils/{council}/notes", tag = "Cases")]
async fn create_note(
    who: Authz<scope::CasesWrite>,
    key: Idempotency,
    body: Json<NoteCreate>,
) -> Reply<Created<NoteView>> {
    let text = key.claim(who.council()).map_or(body.text.clone(), |claim| claim.key);
    let made = NoteView { kind: body.kind, ..note(Some(text)) };
    let created = Created::new(made, "/v1/councils/anytown/notes/0", 1);
    Ok(Created::replay(created.stored()?))
}

/// Get a note
///
/// There is exactly one note, and its version is 3.
#[op(get "/v1/councils/{council}/notes/{noteId}", tag = "Cases")]
async fn get_note(_who: Authz<scope::CasesRead>, path: Path<NotePath>) -> Reply<Tagged<NoteView>> {
    if path.note_id.is_nil() {
        return Ok(Tagged::new(note(None), 3));
    }
    Err(Problem::not_found())
}

/// Update a note
///
/// The body is a merge patch: absent members are kept.
#[op(patch "/v1/councils/{council}/notes/{noteId}", tag = "Cases", also(409))]
async fn update_note(
    _who: Authz<scope::CasesWrite>,
    _path: Path<NotePath>,
    version: IfMatch,
    body: Changes<NoteUpdate>,
) -> Reply<Tagged<NoteView>> {
    version.admits(3)?;
    let text = body.0.text.apply(Some("as it was".to_owned()));
    Ok(Tagged::new(note(text), 4))
}

/// Delete a note
///
/// Returns success without deleting anything.
#[op(delete "/v1/councils/{council}/notes/{noteId}", tag = "Cases")]
async fn remove_note(
    _who: Authz<scope::CasesWrite>,
    _path: Path<NotePath>,
    version: IfMatch,
) -> Reply<NoContent> {
    version.admits(3).map(|()| NoContent)
}

/// Count notes
///
/// Returns immediately, as for work that takes a long time.
#[op(post "/v1/councils/{council}/notes/counts", tag = "Cases", status = "alpha")]
async fn count_notes(_who: Authz<scope::CasesRead>) -> Reply<Accepted<SeenPerson>> {
    Ok(Accepted::new(SeenPerson { age: 1 }, "/v1/counts/1", 2))
}

/// Panic
///
/// Always panics, to test the handling of panics.
#[op(get "/v1/breakdown", tag = "Service", public)]
async fn break_down() -> Reply<NoContent> {
    panic!("Zaphod")
}

mod tests;
