package dev.tasuki.sandbox;

import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.sandbox.tools.Tools;
import java.util.Optional;

/**
 * The parts that a sandbox borrows from its caller. It starts all others as processes of its own.
 * Borrowed servers listen on the ports of the sandbox's options, and outlive the sandbox.
 */
public interface SandboxHost extends AutoCloseable {
  /** Lends nothing. */
  SandboxHost NONE = new SandboxHost() {};

  /** Returns a running server. The sandbox asks again after it has killed that server. */
  default Optional<ChildProcess> temporal() {
    return Optional.empty();
  }

  default String namespace() {
    return "default";
  }

  /** Returns a running moto without any resources. */
  default Optional<ChildProcess> moto() {
    return Optional.empty();
  }

  default WireModels awsModels(Tools tools) {
    return WireModels.of(tools);
  }

  /** Starts an application in this JVM, waits until it is ready, and returns what stops it. */
  default Optional<Runnable> embed(
      Application application, Application.Place place, boolean reloadsRunbooks) {
    return Optional.empty();
  }

  /** Called after the sandbox has ended its applications and its own parts. */
  @Override
  default void close() {}
}
