package dev.tasuki.starter.schedule;

import com.google.protobuf.ByteString;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.schedule.v1.ScheduleListEntry;
import io.temporal.api.schedule.v1.SchedulePatch;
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
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Manages Tasuki's schedules in Temporal. Schedules without Tasuki's id prefix are never touched.
 */
@Singleton
final class TemporalSchedules {
  private static final String IDENTITY = "tasuki-starter";

  private final WorkflowServiceStubs stubs;
  private final String namespace;

  TemporalSchedules(WorkflowServiceStubs stubs, TasukiConfiguration configuration) {
    this.stubs = stubs;
    this.namespace = configuration.temporal().namespace();
  }

  enum Operation {
    CREATE,
    UPDATE,
    DELETE,
    KEEP
  }

  /**
   * What it takes to make one schedule as it is wanted.
   *
   * @param keys that differ
   */
  record Adjustment(String id, Operation operation, List<String> keys, Runnable apply) {}

  /**
   * Changes nothing. One that is refused stays as it is, so that its pause is not lost. So does a
   * paused one while the library is not {@code whole}: its file may be the one with errors.
   *
   * @param leftOut whether the runbook of a schedule is missing for that reason
   */
  List<Adjustment> plan(
      SortedMap<String, WantedSchedule> wanted,
      boolean whole,
      Predicate<String> leftOut,
      Instant now) {
    List<Adjustment> plan = new ArrayList<>();
    wanted.values().stream()
        .filter(one -> one.refusal().isEmpty())
        .forEach(one -> plan.add(adjustment(one, now)));
    for (String id : ids()) {
      // The list is a moment behind.
      if (!wanted.containsKey(id)
          && !leftOut.test(id)
          && describe(id)
              .filter(there -> whole || !there.getSchedule().getState().getPaused())
              .isPresent()) {
        DeleteScheduleRequest request =
            DeleteScheduleRequest.newBuilder()
                .setNamespace(namespace)
                .setScheduleId(id)
                .setIdentity(IDENTITY)
                .build();
        plan.add(
            new Adjustment(
                id,
                Operation.DELETE,
                List.of(),
                () -> call(Status.Code.NOT_FOUND, to -> to.deleteSchedule(request))));
      }
    }
    return plan;
  }

  private Adjustment adjustment(WantedSchedule wanted, Instant now) {
    String id = wanted.id();
    Optional<DescribeScheduleResponse> there = describe(id);
    if (there.isEmpty()) {
      CreateScheduleRequest request =
          CreateScheduleRequest.newBuilder()
              .setNamespace(namespace)
              .setScheduleId(id)
              .setIdentity(IDENTITY)
              .setRequestId(UUID.randomUUID().toString())
              .setSchedule(ScheduleSpecs.of(wanted, ScheduleState.getDefaultInstance(), now))
              .build();
      return new Adjustment(
          id,
          Operation.CREATE,
          List.of(),
          () -> call(Status.Code.ALREADY_EXISTS, to -> to.createSchedule(request)));
    }
    Schedule is = there.get().getSchedule();
    Schedule should = ScheduleSpecs.of(wanted, is.getState(), now);
    List<String> keys = ScheduleSpecs.differences(is, should);
    if (keys.isEmpty()) {
      return new Adjustment(id, Operation.KEEP, keys, () -> {});
    }
    // With the token, a pause that came meanwhile is not written over.
    UpdateScheduleRequest request =
        UpdateScheduleRequest.newBuilder()
            .setNamespace(namespace)
            .setScheduleId(id)
            .setIdentity(IDENTITY)
            .setRequestId(UUID.randomUUID().toString())
            .setConflictToken(there.get().getConflictToken())
            .setSchedule(should)
            .build();
    return new Adjustment(
        id,
        Operation.UPDATE,
        keys,
        () -> call(Status.Code.NOT_FOUND, to -> to.updateSchedule(request)));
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

  /** False where Temporal has no such schedule. */
  boolean pause(String id, boolean paused, String note) {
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
    return call(Status.Code.NOT_FOUND, to -> to.patchSchedule(request)).isPresent();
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
      return Optional.of(call.apply(stubs.blockingStub()));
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
