package dev.tasuki.activities.kubernetes.secret;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.catalogue.kubernetes.secret.RotateSecret;
import dev.tasuki.catalogue.kubernetes.secret.RotateSecret.Input;
import dev.tasuki.catalogue.kubernetes.secret.RotateSecret.Output;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Writes the value together with a mark, by which a later attempt knows not to make another. */
public record RotateSecretHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output> {
  private static final String MARK = "tasuki.dev/rotated-by";
  private static final String ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final SecureRandom RANDOM = new SecureRandom();

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    ObjectPlace place = new ObjectPlace("v1", "Secret", input.namespace(), input.name());
    OneObject object = new OneObject(clients, attempt, place);
    GenericKubernetesResource read = object.getToChange(contract().name());
    ApiObject secret = new ApiObject(Json.convert(read, JsonNode.class));
    List<Text> effects =
        List.of(Text.of("secret.rotates", input.key(), place.shown(), input.length()));
    String[] mark = secret.annotation(MARK).split(" ", -1);
    if (mark.length == 2 && attempt.call().made(mark[0])) {
      return Prepared.nothing(
          Map.of(RotateSecret.VERSION, mark[1]), effects, new Output(false), true);
    }
    refuseUnfit(secret, input.key());
    String version = read.getMetadata().getResourceVersion();
    Map<String, Object> patch =
        Map.of(
            "metadata", Map.of("annotations", Map.of(MARK, attempt.call().token() + " " + version)),
            "data", Map.of(input.key(), randomValue(input.length())));
    return Prepared.change(
            Map.of(RotateSecret.VERSION, version),
            effects,
            () -> {
              withoutQuotes(place, () -> object.merge(read, patch, ""));
              return new Output(true);
            })
        .rehearsedBy(() -> withoutQuotes(place, () -> object.rehearseMerge(read, patch, "")));
  }

  private static void refuseUnfit(ApiObject secret, String key) {
    String controller = InspectSecretHandler.controller(secret);
    if (!controller.isEmpty()) {
      throw invalid(Text.of("secret.controlled", secret.name(), controller));
    }
    if (secret.at("/immutable").asBoolean()
        || !secret.text("/type").matches("Opaque|kubernetes.io/basic-auth")) {
      throw invalid(Text.of("secret.takes-no-random", secret.name()));
    }
    if (!secret.at("/data").has(key)) {
      throw invalid(
          Text.of(
              "secret.no-key",
              secret.name(),
              key,
              AnswerLimits.text(String.join(", ", ApiFields.map(secret.at("/data")).keySet()))));
    }
  }

  private static String randomValue(long length) {
    StringBuilder value = new StringBuilder();
    RANDOM
        .ints(length, 0, ALPHABET.length())
        .forEach(index -> value.append(ALPHABET.charAt(index)));
    return Base64.getEncoder().encodeToString(value.toString().getBytes(StandardCharsets.US_ASCII));
  }

  /** A webhook that refuses a Secret may quote it, so only the status code is passed on. */
  private static void withoutQuotes(ObjectPlace place, Runnable request) {
    try {
      request.run();
    } catch (KubernetesClientException e) {
      if (e.getCode() <= 0) {
        throw e;
      }
      throw new KubernetesClientException(
          new StatusBuilder()
              .withCode(e.getCode())
              .withMessage(Text.of("secret.refused", place.shown(), e.getCode()).english())
              .build());
    }
  }

  private static RunbookException invalid(Text why) {
    return new RunbookException(RunbookError.TARGET_INVALID, why);
  }
}
