resource "terraform_data" "database" {
  triggers_replace = 2
  input            = sensitive("new-password")
}

removed {
  from = terraform_data.forgotten
  lifecycle {
    destroy = false
  }
}

moved {
  from = terraform_data.old_name
  to   = terraform_data.new_name
}

resource "terraform_data" "new_name" {}

import {
  to = terraform_data.imported
  id = "x"
}

resource "terraform_data" "imported" {}

resource "terraform_data" "note" {
  input = { actions = ["delete"], address = "terraform_data.faked", text = "\n  # terraform_data.faked will be destroyed\n\"}]}" }
}
