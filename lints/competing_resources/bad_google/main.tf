resource "google_storage_bucket_iam_binding" "readers" {
  bucket  = "exports"
  role    = "roles/storage.objectViewer"
  members = ["group:sales@example.com"]
}

resource "google_storage_bucket_iam_member" "auditor" {
  bucket = "exports"
  role   = "roles/storage.objectViewer"
  member = "group:audit@example.com"
}
