package dev.tasuki.activities.aws.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.aws.operation.AwsServices;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ServiceJarsTest {
  @Test
  void aServiceIsLoadedWhileAnotherThreadHoldsTheLoader() {
    ClassLoader loader = ServiceJars.load(AwsServices.of("rds"), "RdsClient").getClassLoader();
    assertThat(loader).isInstanceOf(ServiceJars.class);
    synchronized (loader) {
      assertThat(
              CompletableFuture.supplyAsync(
                      () -> ServiceJars.load(AwsServices.of("kms"), "KmsClient").getClassLoader(),
                      Thread::startVirtualThread)
                  .join())
          .isSameAs(loader);
    }
  }
}
