//! The page with the API description loads in any client.

use crate::on_both_servers;

on_both_servers!(
    async fn its_files_are_compressed_only_for_clients_that_accept_it(app: &TestApp) {
        let plain = app.get("/docs/").send().await.expect(200);
        assert!(plain.text.contains("swagger-ui-bundle.js"), "{}", plain.text);
        for (accepted, encoding) in
            [("gzip, deflate, br", "gzip"), ("identity", ""), ("br", ""), ("gzip;q=0", "")]
        {
            let answer =
                app.get("/docs/").header("accept-encoding", accepted).send().await.expect(200);
            assert_eq!(answer.header("content-encoding"), encoding, "{accepted}");
            assert_eq!(answer.header("content-type"), "text/html");
            assert_eq!(answer.text == plain.text, encoding.is_empty(), "{accepted}");
        }
        app.get("/docs/nothing.js").send().await.problem(404, "not_found");
    }
);
