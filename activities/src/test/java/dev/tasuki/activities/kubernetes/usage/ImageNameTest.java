package dev.tasuki.activities.kubernetes.usage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageNameTest {
  @ParameterizedTest
  @CsvSource({
    "nginx, docker.io/library/nginx:1.27, '', yes",
    "docker.io/library/nginx:latest, nginx, '', yes",
    "nginx:1.2, nginx:1.27, '', no",
    "nginx, nginx-exporter:1, '', no",
    "nginx, bitnami/nginx:1, '', perhaps",
    "shop/api:1, localhost:5000/shop/api:1, '', yes",
    "a.example/shop/api:1, b.example/shop/api:1, '', perhaps",
    "shop/api:1, shop/api@sha256:aa, '', perhaps",
    "shop/api@sha256:aa, copy.example/renamed:2, docker-pullable://copy.example/renamed@sha256:aa, yes",
    "shop/api@sha256:aa, shop/api:1, shop/api@sha256:bb, perhaps",
    "shop/api@sha256:aa, shop/api:1, sha256:aa, perhaps",
    "shop/api@sha256:aa, shop/web:1, shop/web@sha256:bb, no"
  })
  void aContainerHasTheImageOrMayHaveIt(
      String wanted, String image, String imageId, String expected) {
    ImageName name = ImageName.of(wanted);
    ImageName container = ImageName.ofContainer(image, imageId);
    assertThat(name.means(container) ? "yes" : name.mayMean(container) ? "perhaps" : "no")
        .isEqualTo(expected);
  }
}
