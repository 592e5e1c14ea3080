# The records as protoc makes them, for the tests that hold the rows against the .proto files.
add_library(proto_wire STATIC EXCLUDE_FROM_ALL account.proto user.proto heartbeat.proto monitor.proto cluster.proto
                              command.proto event.proto transition.proto incident.proto status_page.proto
                              notification.proto owned.proto)
protobuf_generate(TARGET proto_wire LANGUAGE cpp PROTOC_OUT_DIR ${CMAKE_CURRENT_BINARY_DIR})
target_include_directories(proto_wire SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(proto_wire PUBLIC protobuf::libprotobuf statushive_flags)

# statushive_protocol(link): link.proto as the library proto_link, for the one folder that speaks this protocol
# between nodes.
function(statushive_protocol name)
  add_library(proto_${name} STATIC ${name}.proto)
  protobuf_generate(TARGET proto_${name} LANGUAGE cpp PROTOC_OUT_DIR ${CMAKE_CURRENT_BINARY_DIR}/${name})
  target_include_directories(proto_${name} SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR}/${name})
  target_link_libraries(proto_${name} PUBLIC protobuf::libprotobuf statushive_flags)
endfunction()

statushive_protocol(check)
statushive_protocol(link)
statushive_protocol(control)
statushive_protocol(join)
statushive_protocol(reading)
