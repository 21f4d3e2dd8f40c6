# The editor adds a colleague, a group and a collection, and opens her account settings for the first time.
- { post: /admin/users/new/, headers: *ann, form: { username: bob, email: bob@example.com, first_name: Bob, last_name: Lee, password1: correct-horse, password2: correct-horse }, status: 302 }
- post: /admin/groups/new/
  headers: *ann
  form: { name: Authors, page_permissions-TOTAL_FORMS: "0", page_permissions-INITIAL_FORMS: "0", document_permissions-TOTAL_FORMS: "0", document_permissions-INITIAL_FORMS: "0", image_permissions-TOTAL_FORMS: "0", image_permissions-INITIAL_FORMS: "0", collection_permissions-TOTAL_FORMS: "0", collection_permissions-INITIAL_FORMS: "0" }
  status: 302
- { post: /admin/collections/add/, headers: *ann, form: { name: Press, parent: "1" }, status: 302 }
- { get: /admin/account/, headers: *ann }
- { get: /admin/pages/2/, headers: *ann }
