@NullMarked
package dev.tasuki.activities.aws.generic;

import org.jspecify.annotations.NullMarked;
