package dev.tasuki.cli.admin;

import dev.tasuki.configuration.installation.Program;
import picocli.CommandLine.Command;

@Command(name = "starter", description = "Runs the starter in this terminal.")
public final class StarterCommand extends ApplicationCommand {
  @Override
  Program program() {
    return Program.STARTER;
  }
}
