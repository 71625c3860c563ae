SELECT undated FROM whole WHERE undated
