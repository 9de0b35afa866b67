//! Recovery from panics: one message fails, and the server continues with the open documents.

use super::session::{ProjectFolder, Session};
use lsp_server::{ErrorCode, Request, Response};
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

impl Session {
    /// Answers a request with `answer`, or with an error if that panics.
    pub(super) fn answer_or_fail(
        &mut self,
        request: Request,
        answer: fn(&mut Self, Request) -> Response,
    ) -> Response {
        let id = request.id.clone();
        self.catch(|session| answer(session, request))
            .unwrap_or_else(|error| Response::new_err(id, ErrorCode::InternalError as i32, error))
    }

    /// Runs `work` and shows a warning if it panics, but not again for every keystroke.
    pub(super) fn run_or_warn(&mut self, work: impl FnOnce(&mut Self)) {
        if let Err(error) = self.catch(work)
            && self.shown_warnings.internal_error.as_ref() != Some(&error)
        {
            self.warn(format!("rf: {error}"));
            self.shown_warnings.internal_error = Some(error);
        }
    }

    /// Runs `work`. If it panics, restores the session and returns a message for the user.
    fn catch<T>(&mut self, work: impl FnOnce(&mut Self) -> T) -> Result<T, String> {
        catch_unwind(AssertUnwindSafe(|| work(self))).map_err(|panic| {
            self.reopen_projects();
            let cause = panic_message(&*panic);
            format!("internal error: {cause}; this is a bug in `rf`, please report it")
        })
    }

    /// Replaces the projects, which a panic may have left half updated.
    fn reopen_projects(&mut self) {
        let reopened = catch_unwind(AssertUnwindSafe(|| {
            self.folders.iter_mut().for_each(ProjectFolder::reopen);
            self.sync_documents();
        }));
        if reopened.is_err() {
            // A project without the unsaved texts would return edits for the texts on the disk.
            self.folders.clear();
        }
    }
}

fn panic_message(payload: &(dyn Any + Send)) -> &str {
    if let Some(message) = payload.downcast_ref::<String>() {
        return message;
    }
    payload.downcast_ref::<&str>().copied().unwrap_or("panic")
}

#[cfg(test)]
mod tests {
    use super::super::dispatch;
    use super::super::options::ClientInfo;
    use super::*;
    use gen_lsp_types::Uri;
    use lsp_server::Notification;
    use serde_json::{from_value, json, to_value};

    #[test]
    fn a_panic_fails_one_message_and_keeps_unsaved_text() {
        let dir = tempfile::tempdir().unwrap();
        let uri = Uri::from_file_path(dir.path().join("a.hcl")).unwrap();
        let params = from_value(json!({"capabilities": {}})).unwrap();
        let mut session = Session::new(ClientInfo::default(), &params);
        let document = json!({"uri": uri, "languageId": "hcl", "version": 1, "text": "a = b.0\n"});
        let open =
            Notification::new("textDocument/didOpen".into(), json!({"textDocument": document}));
        dispatch::notify(&mut session, open);

        let request = Request::new(1.into(), "any".into(), ());
        let response = session.answer_or_fail(request, |session, request| {
            let folder = &mut session.folders[0];
            folder.project.set_text(&folder.path, None);
            panic!("in {}", request.method)
        });
        let error = response.response_result.unwrap_err();
        assert_eq!(error.code, -32603);
        assert!(error.message.starts_with("internal error: in any;"), "{}", error.message);

        for _ in 0..2 {
            session.run_or_warn(|_| panic!("twice"));
        }
        session.run_or_warn(Session::check_open_documents);
        session.run_or_warn(Session::continue_check);
        let sent = to_value(&session.outbox).unwrap();
        assert!(sent[0]["params"]["message"].as_str().unwrap().contains("twice"), "{sent}");
        assert_eq!(sent[1]["params"]["diagnostics"][0]["code"], "legacy-index");
    }
}
