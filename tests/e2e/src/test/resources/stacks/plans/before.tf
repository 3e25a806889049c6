resource "terraform_data" "database" {
  triggers_replace = 1
  input            = sensitive("old-password-<1>")
}

resource "terraform_data" "gone" {
  for_each = toset(["a\"}],\\", "b\n  # terraform_data.faked will be destroyed"])
}

resource "terraform_data" "forgotten" {}

resource "terraform_data" "old_name" {}

resource "terraform_data" "note" {
  input = "plain text"
}
