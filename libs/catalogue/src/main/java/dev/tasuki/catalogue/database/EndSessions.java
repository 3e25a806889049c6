package dev.tasuki.catalogue.database;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;
import java.util.List;

/**
 * {@code sql.end-sessions}: it leaves a session alone that has connected or begun another
 * transaction since it was read. So neither a repeat nor a reused process id hits anything else.
 */
public final class EndSessions {
  /** Approval fact: host and port of the server. */
  public static final String SERVER = "server";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("sql.end-sessions", Input.class, Output.class)
          .summary("Ends sessions of a database that have not moved on since they were read.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(Timing.ofChange(TargetKind.NONE))
          .rbac("", "pods", "list")
          .integration("database: end the sessions of other users")
          .approvalRestsOn(SERVER)
          .manual("psql --command 'select pg_terminate_backend(PID)'")
          .build();

  private EndSessions() {}

  public record Input(
      @Describe(
              value = "A name under `databases` in tasuki.yml, of this cluster.",
              example = "orders")
          @Targets
          @Bounds(min = "1", max = "63")
          String database,
      @Describe(value = "As `sql.sessions` has given them.", example = "[ 4711-7f3a9c0e21d4 ]")
          @Targets
          @Bounds(min = "1", max = "50")
          List<String> sessions,
      @Describe(value = "The `at` of that answer.", example = "2026-11-22T03:00:00Z") @Targets
          Instant readAt) {
    public Input {
      sessions = List.copyOf(sessions);
    }
  }

  @TypeName("database.EndSessions.Output")
  public record Output(
      @Describe(value = "False if all had ended or moved on by themselves.", example = "true")
          boolean changed) {}
}
