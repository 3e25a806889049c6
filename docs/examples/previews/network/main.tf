terraform {
  backend "local" {
    path = "/var/tmp/tasuki-example.tfstate"
  }
}

resource "terraform_data" "gateway" {
  input = "10.0.0.1"
}
