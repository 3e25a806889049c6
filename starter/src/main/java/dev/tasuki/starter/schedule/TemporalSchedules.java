package dev.tasuki.starter.schedule;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.schedule.v1.ScheduleListEntry;
import io.temporal.api.schedule.v1.SchedulePatch;
import io.temporal.api.schedule.v1.ScheduleSpec;
import io.temporal.api.schedule.v1.ScheduleState;
import io.temporal.api.workflowservice.v1.CreateScheduleRequest;
import io.temporal.api.workflowservice.v1.DeleteScheduleRequest;
import io.temporal.api.workflowservice.v1.DescribeScheduleRequest;
import io.temporal.api.workflowservice.v1.DescribeScheduleResponse;
import io.temporal.api.workflowservice.v1.ListSchedulesRequest;
import io.temporal.api.workflowservice.v1.ListSchedulesResponse;
import io.temporal.api.workflowservice.v1.PatchScheduleRequest;
import io.temporal.api.workflowservice.v1.UpdateScheduleRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.internal.retryer.GrpcRetryer;
import io.temporal.serviceclient.RpcRetryOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Manages Tasuki's schedules in Temporal. Schedules without Tasuki's id prefix are never touched.
 */
@Singleton
final class TemporalSchedules {
  private static final String IDENTITY = "tasuki-starter";

  /**
   * A schedule that is new or busy turns concurrent calls away, so they are repeated. A server that
   * is down is reported at once.
   */
  private static final GrpcRetryer.GrpcRetryerOptions RETRIES =
      new GrpcRetryer.GrpcRetryerOptions(
          RpcRetryOptions.newBuilder()
              .setExpiration(Duration.ofSeconds(10))
              .setCongestionInitialInterval(Duration.ofMillis(100))
              .addDoNotRetry(Status.Code.UNAVAILABLE, null)
              .validateBuildWithDefaults(),
          null);

  private final WorkflowServiceStubs stubs;
  private final String namespace;

  /** Temporal's list is a moment behind, and may lack a schedule that was just made. */
  private volatile Set<String> lastRead = Set.of();

  TemporalSchedules(WorkflowServiceStubs stubs, TasukiConfiguration configuration) {
    this.stubs = stubs;
    this.namespace = configuration.temporal().namespace();
  }

  enum Operation {
    CREATE,
    UPDATE,
    DELETE,
    /** Removes the times of a paused schedule whose trigger is gone, and keeps its pause. */
    RETIRE,
    KEEP
  }

  /**
   * What it takes to make one schedule as it is wanted.
   *
   * @param keys that differ
   */
  record Adjustment(String id, Operation operation, List<String> keys, Runnable apply) {}

  /**
   * What it takes to make all schedules as they are wanted.
   *
   * @param unrecorded the notes of the pauses that the journal lacks, by id. They were made in
   *     Temporal or pass to a successor, and have to be recorded before anything is adjusted
   */
  record Plan(SortedMap<String, String> unrecorded, List<Adjustment> adjustments) {}

  /**
   * Changes nothing. One that is refused stays as it is, so that its pause is not lost. So does a
   * paused one while the library is not {@code whole}: its file may be the one with errors.
   *
   * @param leftOut whether the runbook of a schedule is missing for that reason
   * @param journal is read after Temporal, because a resume is written to it before Temporal
   */
  Plan plan(
      SortedMap<String, WantedSchedule> wanted,
      boolean whole,
      Predicate<String> leftOut,
      Supplier<RecordedPauses> journal,
      Instant now) {
    SortedMap<String, DescribeScheduleResponse> there = read(wanted, leftOut);
    RecordedPauses recorded = journal.get();
    SortedMap<String, Schedule> written = written(there, wanted, now);
    SortedMap<String, Schedule> known = known(there, recorded, written, leftOut);
    PauseHandover handover = new PauseHandover(known, written);
    List<Adjustment> plan = new ArrayList<>();
    wanted.values().stream()
        .filter(one -> one.refusal().isEmpty())
        .forEach(one -> {
          Schedule should = ScheduleSpecs.of(one, handover.stateOf(one.id()), now);
          plan.add(adjustment(one.id(), Optional.ofNullable(there.get(one.id())), should));
        });
    // A pause has to reach its successor before the schedule that it comes from changes.
    plan.sort(Comparator.comparing(it -> !handover.successorsOf(it.id()).isEmpty()));
    known.forEach((id, is) -> {
      List<String> successors = handover.successorsOf(id);
      if (wanted.containsKey(id)) {
        return;
      }
      if (!ScheduleSpecs.isPausedByAUser(is.getState()) || !successors.isEmpty()) {
        plan.add(new Adjustment(id, Operation.DELETE, List.of(), () -> delete(id, successors)));
      } else if (whole && there.containsKey(id) && is.getSpec().getStructuredCalendarCount() > 0) {
        // Without times it only keeps the pause, for the day when its trigger comes back.
        Schedule idle = is.toBuilder().setSpec(ScheduleSpec.getDefaultInstance()).build();
        DescribeScheduleResponse before = there.get(id);
        plan.add(new Adjustment(id, Operation.RETIRE, List.of(), () -> update(id, before, idle)));
      }
    });
    SortedMap<String, String> unrecorded = handover.notes();
    // Temporal still has the pause of a schedule while its resume is under way.
    unrecorded
        .keySet()
        .removeIf(id ->
            recorded.noteOf(id).isPresent()
                || (recorded.resumed().contains(id) && !handover.isSuccessor(id)));
    return new Plan(unrecorded, plan);
  }

  /** The notes of the schedules that a user has paused, or that are about to take a pause. */
  SortedMap<String, String> pauses(
      SortedMap<String, WantedSchedule> wanted,
      Predicate<String> leftOut,
      RecordedPauses recorded,
      Instant now) {
    SortedMap<String, DescribeScheduleResponse> there = read(wanted, leftOut);
    SortedMap<String, Schedule> written = written(there, wanted, now);
    return new PauseHandover(known(there, recorded, written, leftOut), written).notes();
  }

  /** Reads the unwanted ones first, because a starter deletes them after it has made the others. */
  private SortedMap<String, DescribeScheduleResponse> read(
      SortedMap<String, WantedSchedule> wanted, Predicate<String> leftOut) {
    SortedMap<String, DescribeScheduleResponse> there = new TreeMap<>();
    Stream<String> unwanted =
        Sets.union(ids(), lastRead).stream()
            .filter(id -> !wanted.containsKey(id) && !leftOut.test(id));
    Stream.concat(unwanted, wanted.keySet().stream())
        .forEach(id -> describe(id).ifPresent(is -> there.put(id, is)));
    lastRead = Set.copyOf(Sets.union(there.keySet(), wanted.keySet()));
    return there;
  }

  private static SortedMap<String, Schedule> written(
      SortedMap<String, DescribeScheduleResponse> there,
      SortedMap<String, WantedSchedule> wanted,
      Instant now) {
    SortedMap<String, Schedule> written = new TreeMap<>();
    wanted.forEach((id, one) -> {
      if (one.refusal().isEmpty()) {
        written.put(id, ScheduleSpecs.of(one, ScheduleState.getDefaultInstance(), now));
      } else if (there.containsKey(id)) {
        written.put(id, there.get(id).getSchedule());
      }
    });
    return written;
  }

  /**
   * Temporal's schedules with the journal's pauses, and those that Temporal has lost. A lost one
   * that is still wanted counts as unchanged, so that it does not take the pause of another.
   */
  private static SortedMap<String, Schedule> known(
      SortedMap<String, DescribeScheduleResponse> there,
      RecordedPauses recorded,
      SortedMap<String, Schedule> written,
      Predicate<String> leftOut) {
    SortedMap<String, Schedule> known = new TreeMap<>();
    recorded.existing().stream()
        .filter(leftOut.negate())
        .forEach(id -> known.put(id, written.getOrDefault(id, Schedule.getDefaultInstance())));
    there.forEach((id, is) -> known.put(id, is.getSchedule()));
    known.replaceAll(
        (id, is) -> recorded.noteOf(id).map(note -> ScheduleSpecs.paused(is, note)).orElse(is));
    return known;
  }

  private void delete(String id, List<String> successors) {
    if (successors.stream()
        .allMatch(it -> describeOrEmpty(it).getSchedule().getState().getPaused())) {
      DeleteScheduleRequest request =
          DeleteScheduleRequest.newBuilder()
              .setNamespace(namespace)
              .setScheduleId(id)
              .setIdentity(IDENTITY)
              .build();
      call(Status.Code.NOT_FOUND, to -> to.deleteSchedule(request));
    }
  }

  private Adjustment adjustment(
      String id, Optional<DescribeScheduleResponse> there, Schedule should) {
    if (there.isEmpty()) {
      CreateScheduleRequest request =
          CreateScheduleRequest.newBuilder()
              .setNamespace(namespace)
              .setScheduleId(id)
              .setIdentity(IDENTITY)
              .setRequestId(UUID.randomUUID().toString())
              .setSchedule(should)
              .build();
      return new Adjustment(
          id,
          Operation.CREATE,
          List.of(),
          () -> call(Status.Code.ALREADY_EXISTS, to -> to.createSchedule(request)));
    }
    List<String> keys = ScheduleSpecs.differences(there.get().getSchedule(), should);
    return keys.isEmpty()
        ? new Adjustment(id, Operation.KEEP, keys, () -> {})
        : new Adjustment(id, Operation.UPDATE, keys, () -> update(id, there.get(), should));
  }

  /** With the token, a pause that came meanwhile is not written over. */
  private void update(String id, DescribeScheduleResponse is, Schedule should) {
    UpdateScheduleRequest request =
        UpdateScheduleRequest.newBuilder()
            .setNamespace(namespace)
            .setScheduleId(id)
            .setIdentity(IDENTITY)
            .setRequestId(UUID.randomUUID().toString())
            .setConflictToken(is.getConflictToken())
            .setSchedule(should)
            .build();
    call(Status.Code.NOT_FOUND, to -> to.updateSchedule(request));
  }

  Optional<DescribeScheduleResponse> describe(String id) {
    return call(
        Status.Code.NOT_FOUND,
        to ->
            to.describeSchedule(
                DescribeScheduleRequest.newBuilder()
                    .setNamespace(namespace)
                    .setScheduleId(id)
                    .build()));
  }

  DescribeScheduleResponse describeOrEmpty(String id) {
    return describe(id).orElseGet(DescribeScheduleResponse::getDefaultInstance);
  }

  /** Does nothing where Temporal has no such schedule. */
  void pause(String id, boolean paused, String note) {
    SchedulePatch.Builder patch =
        paused
            ? SchedulePatch.newBuilder().setPause(note)
            : SchedulePatch.newBuilder().setUnpause(note);
    PatchScheduleRequest request =
        PatchScheduleRequest.newBuilder()
            .setNamespace(namespace)
            .setScheduleId(id)
            .setIdentity(IDENTITY)
            .setRequestId(UUID.randomUUID().toString())
            .setPatch(patch)
            .build();
    call(Status.Code.NOT_FOUND, to -> to.patchSchedule(request));
  }

  Set<String> ids() {
    Set<String> ids = new TreeSet<>();
    ByteString next = ByteString.EMPTY;
    do {
      ListSchedulesRequest request =
          ListSchedulesRequest.newBuilder().setNamespace(namespace).setNextPageToken(next).build();
      ListSchedulesResponse page =
          call(Status.Code.UNIMPLEMENTED, to -> to.listSchedules(request))
              .orElseGet(ListSchedulesResponse::getDefaultInstance);
      page.getSchedulesList().stream()
          .map(ScheduleListEntry::getScheduleId)
          .filter(id -> id.startsWith(WantedSchedule.PREFIX))
          .forEach(ids::add);
      next = page.getNextPageToken();
    } while (!next.isEmpty());
    return ids;
  }

  /** Empty where Temporal answers with the status that is no fault for this call. */
  private <T> Optional<T> call(
      Status.Code harmless, Function<WorkflowServiceBlockingStub, T> call) {
    try {
      return Optional.of(
          new GrpcRetryer(stubs.getServerCapabilities())
              .retryWithResult(() -> call.apply(stubs.blockingStub()), RETRIES));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == harmless) {
        return Optional.empty();
      }
      throw new RunbookException(
          RunbookError.TEMPORAL_UNREACHABLE,
          Text.of("schedule.call", Bounded.line(String.valueOf(e.getMessage()), 300)),
          e);
    }
  }
}
