/**
 * The operations of AWS: what each takes and answers, what it can do to whoever depends on it, and
 * what may be done after a lost attempt. Fields are named as in the AWS SDK for Java 2.
 *
 * <p>They are data among the resources of this package, one file for each service: {@code models/}
 * is generated from what AWS publishes, and {@code reviewed/} holds what has to be judged.
 *
 * <p>Enter by {@link dev.tasuki.catalogue.aws.operation.AwsServices}. No AWS client comes in.
 */
@NullMarked
package dev.tasuki.catalogue.aws.operation;

import org.jspecify.annotations.NullMarked;
