package dev.tasuki.worker.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.library.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JarsCheckupTest {
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());

  @TempDir Path lib;

  @Test
  void jarsThatNothingCallsMayBeDeleted() throws IOException {
    assertThat(without("auditmanager", "detective")).singleElement().matches(one -> !one.wrong());
  }

  @Test
  void aMissingJarIsNamedWithTheRunbooksThatCallItsService() throws IOException {
    assertThat(without("elasticache"))
        .singleElement()
        .matches(Diagnosis::wrong)
        .asString()
        .contains("elasticache-2.1.jar is missing", "db-failover")
        .doesNotContain("node-replace");
  }

  @Test
  void theServicesOfTypedActionsAreNeededToo() throws IOException {
    assertThat(without("autoscaling")).singleElement().asString().contains("node-replace");
  }

  @Test
  void tasukiItselfNeedsSome() throws IOException {
    assertThat(without("connect"))
        .singleElement()
        .asString()
        .contains("connect-2.1.jar is missing; needed by Tasuki");
  }

  private List<Diagnosis> without(String... deleted) throws IOException {
    SdkJars jars = new SdkJars(lib.resolve("sdk-core-2.1.jar"));
    for (String service : AwsServices.names()) {
      if (!List.of(deleted).contains(service)) {
        Files.createFile(jars.ofService(service));
      }
    }
    return new JarsCheckup(jars, () -> SHIPPED, Locale.ENGLISH).look();
  }
}
