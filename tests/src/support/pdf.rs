//! A small PDF file.

/// One page with one line of letters, digits and spaces.
pub fn pdf(line: &str) -> Vec<u8> {
    let content = format!("BT /F 12 Tf 72 720 Td ({line}) Tj ET");
    let objects = [
        "<</Type/Catalog/Pages 2 0 R>>".to_owned(),
        "<</Type/Pages/Kids[3 0 R]/Count 1>>".to_owned(),
        "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>".to_owned(),
        format!("<</Length {}>>\nstream\n{content}\nendstream", content.len()),
        "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>".to_owned(),
    ];
    let (mut file, mut places) = ("%PDF-1.4\n".to_owned(), String::new());
    for (number, object) in (1..).zip(objects) {
        places += &format!("{:010} 00000 n \n", file.len());
        file += &format!("{number} 0 obj\n{object}\nendobj\n");
    }
    let (table, trailer) = ("xref\n0 6\n0000000000 65535 f \n", "trailer\n<</Size 6/Root 1 0 R>>");
    format!("{file}{table}{places}{trailer}\nstartxref\n{}\n%%EOF\n", file.len()).into_bytes()
}
