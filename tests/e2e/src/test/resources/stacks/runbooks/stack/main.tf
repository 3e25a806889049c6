terraform {
  backend "local" {
    workspace_dir = "/srv"
  }
}

variable "size" {}

variable "password" {
  sensitive = true
}

resource "terraform_data" "first" {
  triggers_replace = var.size
  # Tasuki knows the password as a secret of the runner, but not the key.
  input = [var.password, sensitive(file("/srv/key"))]
  provisioner "local-exec" {
    command = "work first $(cat edition)"
  }
}

resource "terraform_data" "second" {
  triggers_replace = terraform_data.first.id
  provisioner "local-exec" {
    command = "work second $(cat edition)"
  }
}
