/** Tests of {@link dev.tasuki.catalogue.aws.operation.AwsServices} and its data. */
@NullMarked
package dev.tasuki.catalogue.aws.operation;

import org.jspecify.annotations.NullMarked;
