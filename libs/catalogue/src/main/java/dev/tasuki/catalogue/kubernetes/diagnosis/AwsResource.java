package dev.tasuki.catalogue.kubernetes.diagnosis;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;

/** An AWS resource that a workload on the path uses. */
@TypeName("kubernetes.Diagnose.AwsResource")
public record AwsResource(
    @Describe(value = "What it is.", example = "rds") @Bounds(max = "16") Type type,
    @Describe(value = "Its name or id.", example = "orders") @Bounds(max = "255") String id,
    @Describe(value = "Its region; empty if unknown or global.", example = "ap-northeast-1")
        @Preset("")
        @Bounds(max = "30")
        String region,
    @Describe(value = "The object that uses it.", example = "Deployment/api") @Bounds(max = "320")
        String usedBy,
    @Describe(
            value = "The latest error that points at it; empty if none does.",
            example = "connection refused")
        @Preset("")
        @Bounds(max = "200")
        String error) {

  /** The kinds of resource. */
  public enum Type {
    @JsonProperty("rds")
    RDS,
    @JsonProperty("elasticache")
    ELASTICACHE,
    @JsonProperty("load-balancer")
    LOAD_BALANCER,
    @JsonProperty("queue")
    QUEUE,
    @JsonProperty("bucket")
    BUCKET,
    @JsonProperty("instance")
    INSTANCE,
    @JsonProperty("volume")
    VOLUME,
    @JsonProperty("role")
    ROLE,
    @JsonProperty("table")
    TABLE,
    @JsonProperty("function")
    FUNCTION,
    @JsonProperty("search-domain")
    SEARCH_DOMAIN,
    @JsonProperty("file-system")
    FILE_SYSTEM,
    @JsonProperty("group")
    GROUP
  }
}
