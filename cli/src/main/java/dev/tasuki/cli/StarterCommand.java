package dev.tasuki.cli;

import dev.tasuki.installation.Program;
import picocli.CommandLine.Command;

@Command(name = "starter", description = "Runs the starter in this terminal.")
final class StarterCommand extends ApplicationCommand {
  @Override
  Program program() {
    return Program.STARTER;
  }
}
