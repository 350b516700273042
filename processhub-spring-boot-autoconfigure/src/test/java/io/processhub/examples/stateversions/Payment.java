/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stateversions;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({ @JsonSubTypes.Type(value = Payment.Card.class, name = "card"),
		@JsonSubTypes.Type(value = Payment.Transfer.class, name = "transfer") })
sealed interface Payment {

	record Card(String lastDigits) implements Payment {
	}

	record Transfer(String iban) implements Payment {
	}

}
