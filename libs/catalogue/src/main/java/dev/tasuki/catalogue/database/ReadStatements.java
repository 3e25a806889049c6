package dev.tasuki.catalogue.database;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;

/** {@code sql.statements}: of several databases, it answers with the first that has a cause. */
public final class ReadStatements {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("sql.statements", Input.class, Output.class)
          .summary(
              "Watches a database for slow statements and table scans, and shows none of their values.")
          .integration("database: read the sessions of all users")
          .manual(
              "psql --command 'select relname, seq_scan, seq_tup_read from pg_stat_user_tables order by 3 desc limit 10'")
          .build();

  private ReadStatements() {}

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
      @Describe(value = "How long each database is watched.", example = "5s")
          @Preset("5s")
          @Bounds(min = "1s", max = "5s")
          Duration watch) {}

  @TypeName("database.ReadStatements.Output")
  public record Output(
      @Describe(
              value =
                  "Its name; empty if tasuki.yml declares none that fits, so that nothing was read.",
              example = "orders")
          @Bounds(max = "63")
          String database,
      @Describe(
              value = "`scans`, `slow`, or empty if no statement is both repeated and slow.",
              example = "scans")
          @Bounds(max = "20")
          String cause,
      @Describe(value = "The table that is scanned; empty if there is none.", example = "users")
          @Bounds(max = "64")
          String table,
      @Describe(
              value = "The statement in question, with `?` for each value; empty if there is none.",
              example = "select id from users where email = ?")
          @Bounds(max = "300")
          String statement,
      @Describe(
              value = "What was found.",
              example = "{ en: The database orders keeps scanning the table users. }")
          @BothLanguages
          Text summary,
      @Describe(
              value = "The numbers, the client, and what the server does not show.",
              example = "{ en: It comes from Deployment/api. }")
          @BothLanguages
          Text evidence) {}
}
