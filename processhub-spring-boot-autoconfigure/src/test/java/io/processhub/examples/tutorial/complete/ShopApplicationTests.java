/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Sends the HTTP requests of the tutorial to the whole application, with its
 * configuration file and with H2 in place of PostgreSQL.
 */
@Tag("integration")
@SpringBootTest(properties = { "spring.config.location=classpath:/io/processhub/examples/tutorial/application.yml",
		"spring.datasource.url=jdbc:h2:mem:tutorial", "POSTGRES_PASSWORD=", "processhub.warm-up=false" })
@DirtiesContext
class ShopApplicationTests {

	private final MockMvcTester web;

	ShopApplicationTests(@Autowired WebApplicationContext context) {
		this.web = MockMvcTester.from(context);
	}

	@Test
	void cartIsCommittedBeforeTheReply(@Autowired JdbcClient jdbc) {
		assertThat(this.web.post().uri("/carts/ann?product=apple")).hasBodyTextEqualTo("[\"apple\"]");
		String sql = "SELECT UTF8TOSTRING(STATE) FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = 'cart-ann'";
		assertThat(jdbc.sql(sql).query(String.class).single()).contains("apple");
		assertThat(this.web.get().uri("/carts/ann")).hasBodyTextEqualTo("[\"apple\"]");
	}

	@ParameterizedTest
	@CsvSource({ "apple, valid, PAID", "pear, declined, PAYMENT_FAILED", "plum, valid, SOLD_OUT" })
	void checkoutPlacesOneOrder(String product, String card, String status) throws Exception {
		assertThat(this.web.post().uri("/carts/ben").param("product", product)).hasStatusOk();
		String checkout = "/carts/ben/checkout?card=" + card;
		String id = this.web.post().uri(checkout).exchange().getResponse().getContentAsString();
		assertThat(this.web.post().uri(checkout)).hasStatus(HttpStatus.CONFLICT);
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(
					() -> assertThat(this.web.get().uri("/orders/" + id)).hasBodyTextEqualTo('"' + status + '"'));
	}

	@Test
	void unknownOrderIsNotFound() {
		assertThat(this.web.get().uri("/orders/order-unknown")).hasStatus(HttpStatus.NOT_FOUND);
	}

}
