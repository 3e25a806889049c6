package dev.tasuki.catalogue.database;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * {@code sql.sessions}: of several databases, it answers with the first that has sessions to end,
 * or else a cause.
 */
public final class ReadSessions {
  public static final int MOST_SESSIONS = 50;

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("sql.sessions", Input.class, Output.class)
          .summary(
              "Finds which workloads hold the connections and the blocking locks of a database.")
          .integration("database: read the sessions of all users")
          .manual(
              "psql --command 'select pid, client_addr, state, pg_blocking_pids(pid) from pg_stat_activity'")
          .build();

  private ReadSessions() {}

  public record Input(
      @Describe(
              value = "A name under `databases` in tasuki.yml; empty for any of the target.",
              example = "orders")
          @Preset("")
          @Bounds(max = "63")
          String database,
      @Describe(value = "Only databases that this namespace uses; empty for any.", example = "shop")
          @Preset("")
          @Bounds(max = "63")
          String namespace,
      @Describe(
              value =
                  "A session counts once its transaction, or its idleness, has lasted this long.",
              example = "15s")
          @Preset("15s")
          @Bounds(min = "0s", max = "24h")
          Duration olderThan) {}

  @TypeName("database.ReadSessions.Output")
  public record Output(
      @Describe(
              value =
                  "Its name; empty if tasuki.yml declares none that fits, so that nothing was read.",
              example = "orders")
          @Bounds(max = "63")
          String database,
      @Describe(value = "The first namespace that uses it.", example = "shop") @Bounds(max = "63")
          String namespace,
      @Describe(
              value = "`locks`, `connections`, or empty if neither is a problem.",
              example = "locks")
          @Bounds(max = "20")
          String cause,
      @Describe(value = "That in one sentence.", example = "{ en: Job/backfill holds a lock. }")
          @BothLanguages
          Text summary,
      @Describe(
              value = "Who holds the connections, the most first.",
              example = "{ en: Deployment/api has 40. }")
          @BothLanguages
          Text holders,
      @Describe(
              value =
                  "The sessions whose end would remove the cause, for `sql.end-sessions`. Empty without a `change-login`.",
              example = "[ 4711-7f3a9c0e21d4 ]")
          @Bounds(max = "50")
          List<String> sessions,
      @Describe(value = "Whose sessions these are.", example = "[ Job/backfill ]")
          @Bounds(max = "50")
          List<String> clients,
      @Describe(
              value = "When they were read, by the server's clock.",
              example = "2026-11-22T03:00:00Z")
          Instant at) {
    public Output {
      sessions = List.copyOf(sessions);
      clients = List.copyOf(clients);
    }
  }
}
