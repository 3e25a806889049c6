package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.diagnosis.aws.AwsResources;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names have the forms that AWS documents. */
class AwsResourcesTest {
  private final Snapshot healthy = Recordings.of("cordoned.healthy");

  private static List<AwsResource> in(Snapshot snapshot) {
    return AwsResources.of(new Situation(snapshot));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          orders.cluster-ro-c9akciq32xyz.ap-northeast-1.rds.amazonaws.com:5432 | RDS orders ap-northeast-1
          master.cart.ameaqx.apne1.cache.amazonaws.com:6379                    | ELASTICACHE cart
          cart-ro.ameaqx.ng.0001.apne1.cache.amazonaws.com:6379                | ELASTICACHE cart
          internal-pay-api-1234567890.us-east-1.elb.amazonaws.com              | LOAD_BALANCER pay-api us-east-1
          pay-1234567890abcdef.elb.us-east-2.amazonaws.com                     | LOAD_BALANCER pay us-east-2
          https://sqs.us-east-2.amazonaws.com/123456789012/Jobs.fifo           | QUEUE Jobs.fifo us-east-2
          https://shop.images.s3.us-west-2.amazonaws.com/a.png                 | BUCKET shop.images us-west-2
          https://s3.amazonaws.com/images/a.png                                | BUCKET images
          arn:aws:sts::123456789012:assumed-role/ShopApi/botocore-session-1    | ROLE ShopApi
          vol-049df61146c4d7901                                                | VOLUME vol-049df61146c4d7901
          """)
  void anErrorLinePointsAtTheResourceThatItNames(String name, String expected) {
    assertThat(in(Recordings.logging(healthy, "", "ERROR request failed: " + name)))
        .singleElement()
        .satisfies(one -> {
          assertThat((one.type() + " " + one.id() + " " + one.region()).strip())
              .isEqualTo(expected);
          assertThat(one.error()).contains("request failed");
        });
  }

  @Test
  void aConfiguredResourceHasNoErrorUntilOneNamesIt() {
    assertThat(in(healthy)).isEmpty();
    Snapshot configured =
        Recordings.with(
            Recordings.about(healthy, "Pod/report"),
            """
            {"kind": "Pod", "metadata": {"namespace": "%s", "name": "report"},
             "status": {"phase": "Running"},
             "spec": {"containers": [{"name": "main", "env": [
               {"name": "DB_HOST", "value": "orders.c9akciq32xyz.us-east-1.rds.amazonaws.com"},
               {"name": "AWS_ROLE_ARN", "value": "arn:aws:iam::123456789012:role/team/report"}]}]}}
            """
                .formatted(healthy.asked().namespace()));
    assertThat(in(configured))
        .containsExactly(
            new AwsResource(AwsResource.Type.RDS, "orders", "us-east-1", "Pod/report", ""),
            new AwsResource(AwsResource.Type.ROLE, "report", "", "Pod/report", ""));
  }
}
