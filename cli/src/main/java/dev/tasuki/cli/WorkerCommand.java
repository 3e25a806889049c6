package dev.tasuki.cli;

import dev.tasuki.installation.Program;
import picocli.CommandLine.Command;

@Command(name = "worker", description = "Runs a worker in this terminal.")
final class WorkerCommand extends ApplicationCommand {
  @Override
  Program program() {
    return Program.WORKER;
  }
}
