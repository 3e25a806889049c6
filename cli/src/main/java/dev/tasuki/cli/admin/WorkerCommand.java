package dev.tasuki.cli.admin;

import dev.tasuki.configuration.installation.Program;
import picocli.CommandLine.Command;

@Command(name = "worker", description = "Runs a worker in this terminal.")
public final class WorkerCommand extends ApplicationCommand {
  @Override
  Program program() {
    return Program.WORKER;
  }
}
