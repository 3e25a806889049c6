package dev.tasuki.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A test that takes too long for {@code .ci/run}. {@code .ci/long} must name its class. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(
    named = "tasuki.kill-matrix",
    matches = "true",
    disabledReason = "a part of the long suite runs it: .ci/long")
public @interface OnlyInKillMatrix {}
