package dev.tasuki.activities.dispatch;

import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Writes {@code docs/reference/aws-operations.md}: the resource of that name, with the services and
 * counts.
 */
final class OperationsPage {
  private OperationsPage() {}

  static String text() {
    List<AwsService> services = AwsServices.names().stream().map(AwsServices::of).toList();
    List<ReviewedRow> rows =
        services.stream().flatMap(one -> one.operationNames().stream().map(one::row)).toList();
    List<ReviewedRow> called = rows.stream().filter(row -> row.refused().isEmpty()).toList();
    try {
      return String.format(
          Locale.ROOT,
          Files.readString(Path.of("src/test/resources", ActionsPage.OPERATIONS + ".template")),
          ActionsPage.ORIGIN,
          rows.size(),
          services.size(),
          called.stream().filter(row -> !row.risk().changes()).count(),
          called.stream().filter(row -> row.risk().changes() && row.reviewed()).count(),
          called.stream().filter(row -> row.risk().changes() && !row.reviewed()).count(),
          rows.size() - called.size(),
          services.stream().map(one -> "`" + one.name() + "`").collect(Collectors.joining(", ")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
