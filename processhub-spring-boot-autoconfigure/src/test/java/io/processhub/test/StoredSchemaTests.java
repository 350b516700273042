/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.util.Assert;

import io.processhub.annotation.Durability;
import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.process.EarlierState;
import io.processhub.process.StateUpgrade;
import io.processhub.test.slice.SliceApplication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link ProcessHubTester#verifyStoredSchema(Path)}. The schema of an earlier
 * release is derived from the current one by editing the file.
 */
@ProcessHubTest(useDefaultFilters = false)
@ContextConfiguration(classes = SliceApplication.class)
@Import({ StoredSchemaTests.Cart.class, StoredSchemaTests.Wallet.class, StoredSchemaTests.Upgrade.class,
		StoredSchemaTests.Billing.class })
class StoredSchemaTests {

	private static final String PREFIX = StoredSchemaTests.class.getName() + "$";

	private static final String SCHEMA = """
			hub default
			  process basket | cart = stored
			    argument = object
			      field amount = BigDecimal
			    message ~Add = object
			      field article = UUID
			    method ~CartOperations.clear()
			    method ~CartOperations.mark(java.util.List) | ~CartOperations.tag(java.util.List)
			      parameter 1 = list
			        element = String
			    reply-to ~Charge = UUID
			    request ~Charge = object
			      field amount = BigDecimal
			    state = fields
			      dropped fax
			      field last = subtypes
			        subtype ~Add = object
			          field article = UUID
			      field lines = set
			        element = object
			          dropped color
			          field count = Integer
			          field item | product = String
			          field parts = list
			            element = repeated
			      field name | owner = String
			      field payments = map
			        element = subtypes by PROPERTY kind
			          subtype card = object
			            field digits = String
			        key = enum
			          constant DONE | PAID
			          constant OPEN
			      field title | label = String
			      field total = Long
			      version = 3
			  process wallet = in memory
			    message java.lang.Long = Long
			    state = fields
			      field cents = Long
			      upgrade
			      version = 2
			  task bill | charge = object
			    field amount = BigDecimal
			""";

	@Autowired
	private ProcessHubTester tester;

	@TempDir
	@SuppressWarnings("NullAway.Init")
	private Path directory;

	@Test
	void missingFileIsCreatedAndFailsOnce() throws IOException {
		Path file = this.directory.resolve("new/schema.txt");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> this.tester.verifyStoredSchema(file))
			.withMessageContaining("Commit the file");
		assertThat(read(file)).isEqualTo(SCHEMA);
		this.tester.verifyStoredSchema(file);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';',
			textBlock = """
					field total            ; field sum              ; state > field sum is missing. If it was renamed, add @FormerNames("sum")
					field count            ; field number           ; @JsonIgnoreProperties("number")
					field count            ; # none                 ; field count is new
					total = Long           ; total = Double         ; has changed from 'Double' to 'Long'
					lines = set            ; lines = list           ; has changed from 'list' to 'set'
					constant OPEN          ; constant NEW           ; constant NEW is missing
					subtype card           ; subtype visa           ; restore its type id
					subtype ~Add           ; subtype ~Put           ; $Put is missing
					field name | owner     ; field name | nick      ; is not read under the names [nick]
					field title | label    ; field label            ; is written as 'title'
					version = 3            ; version = 4            ; Set stateVersion to 4
					dropped fax            ; upgrade                ; Keep the StateUpgrade bean
					field total = Long     ; dropped total          ; reuses the name of the dropped field 'total'
					field count = Integer  ; dropped count          ; reuses the name of the dropped field 'count'
					dropped fax            ; dropped fax | telex    ; Keep the name in droppedFields
					cents = Long           ; cents = String         ; convert the state
					wallet = in memory     ; wallet = stored        ; Keep durable = STORE
					process wallet         ; process purse          ; @FormerNames("purse")
					task bill | charge     ; task pay               ; @FormerNames("pay")
					message ~Add           ; message ~Put           ; $Put is missing
					request ~Charge        ; request ~Pay           ; $Pay is missing
					~Charge = UUID         ; ~Charge = String       ; add the new type under a new name
					parameter 1 = list     ; parameter 1 = map      ; parameter 1 has changed
					.clear()               ; .empty()               ; Add @FormerNames to the method
					hub default            ; hub shop               ; hub shop is missing
					""")
	void harmfulChangeFailsAndLeavesTheFile(String current, String earlier, String problem) throws IOException {
		String recorded = SCHEMA.replace(current, earlier);
		Path file = write(recorded);
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> this.tester.verifyStoredSchema(file))
			.withMessageContaining(problem);
		assertThat(read(file)).isEqualTo(recorded);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			field total            ; # none
			field total            ; field fax
			dropped color          ; field color = String
			total = Long           ; total = Integer
			field name | owner     ; field name
			field item | product   ; field item
			constant DONE | PAID   ; constant DONE
			process basket | cart  ; process basket
			task bill | charge     ; task bill
			cart = stored          ; cart = in memory
			""")
	void compatibleChangeUpdatesTheFile(String current, String earlier) throws IOException {
		assertThat(SCHEMA).contains(current);
		assertAccepted(SCHEMA.replace(current, earlier));
	}

	@Test
	void higherVersionPermitsANewNestedField() throws IOException {
		assertAccepted(SCHEMA.replace("version = 3", "version = 1").replace("field count", "# none"));
	}

	@Test
	void higherVersionPermitsALossOnlyWithAnUpgrade() throws IOException {
		assertAccepted(SCHEMA.replace("version = 2", "version = 1").replace("field cents", "field euros"));
		Path file = write(SCHEMA.replace("version = 3", "version = 1").replace("field total", "field sum"));
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> this.tester.verifyStoredSchema(file))
			.withMessageContaining("droppedFields = \"sum\"");
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			0 ; euros = Long   ; StateUpgrade that fails for version 0
			1 ; cents = Long   ; field cents is not read by the StateUpgrade
			1 ; euros = Double ; field euros is read as an integer
			""")
	void upgradeThatDoesNotCoverTheRecordedVersionFails(int version, String field, String problem) throws IOException {
		Path file = write(SCHEMA.replace("version = 2", "version = " + version).replace("cents = Long", field));
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> this.tester.verifyStoredSchema(file))
			.withMessageContaining(problem);
	}

	@Test
	void damagedFileIsRefused() throws IOException {
		Path file = write("<<<<<<< HEAD\n" + SCHEMA);
		assertThatIllegalStateException().isThrownBy(() -> this.tester.verifyStoredSchema(file))
			.withMessageContaining("Line 1");
	}

	private void assertAccepted(String recorded) throws IOException {
		Path file = write(recorded);
		this.tester.verifyStoredSchema(file);
		assertThat(read(file)).isEqualTo(SCHEMA);
	}

	private Path write(String schema) throws IOException {
		return Files.writeString(this.directory.resolve("schema.txt"), schema.replace("~", PREFIX));
	}

	private static String read(Path file) throws IOException {
		return Files.readString(file).replace(PREFIX, "~").replaceFirst("^#.*\n", "");
	}

	interface CartOperations {

		void clear();

		@FormerNames("mark")
		void tag(List<String> tags);

		long total();

	}

	sealed interface Command {

	}

	record Add(UUID article) implements Command {
	}

	record Charge(BigDecimal amount) {
	}

	@JsonIgnoreProperties("color")
	record Line(@FormerNames("item") String product, int count, List<Line> parts) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
	interface Payment {

	}

	static class Card implements Payment {

		Digits digits = new Digits("");

	}

	record Digits(@JsonValue String text) {
	}

	enum Status {

		OPEN,

		@FormerNames("DONE")
		PAID

	}

	@FormerNames("basket")
	@HubProcess(value = "cart", durable = Durability.STORE, stateVersion = 3, droppedFields = "fax",
			argumentType = Charge.class)
	static class Cart implements CartOperations {

		@ProcessState
		long total;

		@ProcessState
		@FormerNames("name")
		String owner = "";

		@ProcessState
		@JsonAlias("label")
		String title = "";

		@ProcessState
		Set<Line> lines = Set.of();

		@ProcessState
		Map<Status, Payment> payments = Map.of();

		@ProcessState
		Optional<Command> last = Optional.empty();

		@OnMessage
		void handle(Command command) {
		}

		@OnMessage(readOnly = true)
		void query(String question) {
		}

		@OnReply
		void charged(Charge charge, UUID receipt) {
		}

		@Override
		public void clear() {
		}

		@Override
		public void tag(List<String> tags) {
		}

		@Override
		public long total() {
			return this.total;
		}

	}

	@HubProcess(value = "wallet", stateVersion = 2, durable = Durability.PERIODIC)
	static class Wallet {

		@ProcessState
		long cents;

		@OnMessage
		void deposit(Long amount) {
		}

	}

	static class Upgrade implements StateUpgrade<Wallet> {

		@Override
		public Wallet upgrade(EarlierState stored) {
			Assert.state(stored.version() == 1, "Unknown version");
			Wallet wallet = new Wallet();
			wallet.cents = stored.as(Version1.class).euros() * 100;
			return wallet;
		}

		record Version1(Long euros) {
		}

	}

	static class Billing {

		@HubTask(name = "charge")
		@FormerNames("bill")
		UUID charge(Charge charge) {
			return UUID.randomUUID();
		}

	}

}
