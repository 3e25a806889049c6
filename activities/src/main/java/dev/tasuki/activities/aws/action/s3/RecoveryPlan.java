package dev.tasuki.activities.aws.action.s3;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions.Input;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The objects that were overwritten or deleted since a point in time. A recovery and its undo only
 * add versions, so the plan stays the same while they work.
 *
 * @param newer how many objects exist now and have no version of that time
 */
record RecoveryPlan(List<DamagedObject> objects, long newer) {
  private static final int MOST_PAGES = 150;
  private static final int MOST_NAMED = 20;
  private static final int MOST_FAILURES = 100;

  /** Statuses by which S3 refuses one object: archived, forbidden, gone, or written meanwhile. */
  private static final Set<Integer> OF_ONE_OBJECT = Set.of(400, 403, 404, 409, 412);

  /** A version, or a delete marker, whose id is empty here. */
  private record ListedVersion(String id, String etag, Instant written, boolean latest) {
    /** Within one second only the order of the list tells; there data wins over a delete marker. */
    ListedVersion orLater(ListedVersion next) {
      boolean later =
          next.written.isAfter(written) || (next.written.equals(written) && id.isEmpty());
      return next.latest || (!latest && later) ? next : this;
    }
  }

  static RecoveryPlan of(Input input, AwsStep step) {
    if (!input.time().isBefore(step.now())) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("s3.future-time", input.time()));
    }
    if (!step.read(AwsCall.of("s3", "GetBucketVersioning", Map.of("bucket", input.bucket())))
        .text("status")
        .equals("Enabled")) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("s3.unversioned", input.bucket()));
    }
    SortedMap<String, ListedVersion> now = new TreeMap<>();
    Map<String, ListedVersion> then = new HashMap<>();
    list(
        input,
        step,
        (key, version) -> {
          if (version.latest()) {
            now.put(key, version);
          }
          if (!version.written().isAfter(input.time())) {
            then.merge(key, version, ListedVersion::orLater);
          }
        });
    List<DamagedObject> objects = new ArrayList<>();
    long newer = 0;
    for (Map.Entry<String, ListedVersion> entry : now.entrySet()) {
      ListedVersion current = entry.getValue();
      ListedVersion good = then.get(entry.getKey());
      if (good == null || good.id().isEmpty()) {
        newer += current.id().isEmpty() ? 0 : 1;
      } else if (!good.latest()) {
        objects.add(
            new DamagedObject(
                input.bucket(), entry.getKey(), good.id(), current.id(), current.etag()));
      }
    }
    if (objects.size() > input.atMost()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("s3.too-many", objects.size(), input.atMost()));
    }
    return new RecoveryPlan(objects, newer);
  }

  private static void list(Input input, AwsStep step, BiConsumer<String, ListedVersion> each) {
    // Keys can have characters that XML cannot. The SDK decodes them.
    AwsCall first =
        AwsCall.of(
            "s3",
            "ListObjectVersions",
            Map.of("bucket", input.bucket(), "prefix", input.prefix(), "encodingType", "url"));
    AwsCall next = first;
    for (int pages = 0; pages < MOST_PAGES; pages++) {
      AwsAnswer page = step.read(next);
      for (String kind : List.of("versions", "deleteMarkers")) {
        for (AwsAnswer one : page.items(kind)) {
          each.accept(
              one.text("key"),
              new ListedVersion(
                  kind.equals("versions") ? one.text("versionId") : "",
                  one.text("eTag"),
                  Instant.parse(one.text("lastModified")),
                  one.bool("isLatest")));
        }
      }
      if (!page.bool("isTruncated")) {
        return;
      }
      next =
          first
              .with("keyMarker", page.text("nextKeyMarker"))
              .with("versionIdMarker", page.text("nextVersionIdMarker"));
    }
    throw new RunbookException(
        RunbookError.TARGET_INVALID, Text.of("s3.too-many-pages", input.prefix(), MOST_PAGES));
  }

  /**
   * Does the work for each object; it has to skip those that need none. {@code check} sees the
   * result.
   */
  Prepared<Output> prepared(
      AwsStep step, List<Text> effects, Consumer<DamagedObject> work, Consumer<Output> check) {
    objects.stream()
        .findFirst()
        .ifPresent(one -> step.plan(VersionCopy.request(one, "CopyObject", one.good())));
    String digest =
        Json.digest(objects.stream().map(one -> List.of(one.key(), one.good())).toList());
    return Prepared.inSteps(
        Map.of(RestoreVersions.OBJECTS, objects.size(), RestoreVersions.PLAN, digest),
        () -> effects,
        () -> {
          Output output = carryOut(step, digest, work);
          check.accept(output);
          return step.outcome(output);
        });
  }

  /**
   * Resumes after the objects that an earlier attempt finished, because their owner may have
   * written to them since.
   */
  private Output carryOut(AwsStep step, String digest, Consumer<DamagedObject> work) {
    Map<String, String> failures = new TreeMap<>();
    int done = (int) step.notes().number(digest);
    long failed = 0;
    for (DamagedObject object : objects.subList(done, objects.size())) {
      step.say(Text.of("s3.progress", done + failed, objects.size()));
      try {
        work.accept(object);
        done++;
        if (failed == 0) {
          step.note(digest, done);
        }
      } catch (AwsError e) {
        failed++;
        boolean passing =
            !AwsStep.refused(e)
                || e.is("ExpiredToken", "KMS.ThrottlingException", "ThrottlingException");
        if (passing
            || !OF_ONE_OBJECT.contains(e.status())
            || (done == 0 && failed >= MOST_FAILURES)) {
          throw e;
        }
        if (failed <= MOST_NAMED) {
          failures.put(object.key(), e.code().isEmpty() ? String.valueOf(e.status()) : e.code());
        }
      }
    }
    return new Output(step.sent(), failed == 0, done, failed, failures, newer);
  }
}
